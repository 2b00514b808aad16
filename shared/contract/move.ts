import { z } from 'zod';
import { endpointChoices } from '../components/chosen.ts';
import { limits } from '../model/limits.ts';
import { anyMoveRequest } from '../operations/move/rolling/request.ts';
import { call, stream } from './define.ts';
import { operationPreview } from './operations.ts';
import { path } from './scalars.ts';

/** Calls for a "move" (`barque move`): changing the IP addresses of a cluster's nodes, or its control plane endpoint. */
export const move = {
  /**
   * Parses the new addresses, and plans the change. Streams the `request` for `move.begin`, then the plan. Changes nothing.
   * Without addresses it plans the rest of an unfinished address change.
   * @throws `move.*`, `check.*`, `ssh.*`
   */
  'move.preview': stream(
    z.strictObject({
      dir: path,
      /** Each line has a node and its new address, an old and a new address or network, or only an address. */
      list: z.string().max(limits.listCharacters),
      /** The endpoint's new address; empty if it stays, or follows from the list. */
      vip: z.string().max(300),
      /** Another kind of endpoint. Its image comes from the bundle that the cluster runs. */
      endpointKind: z.enum(endpointChoices.map(({ id }) => id)).optional(),
      keepOldEndpoint: z.boolean().optional(),
      losePods: z.boolean().optional(),
      skipDrain: z.boolean().optional(),
      skipBackup: z.boolean().optional(),
      skipUnreachable: z.boolean(),
      discardEdits: z.boolean(),
    }),
    z.discriminatedUnion('type', [
      ...operationPreview.options,
      z.strictObject({ type: z.literal('request'), request: anyMoveRequest }),
      /** The lines of `list` that have an address and change nothing. */
      z.strictObject({ type: z.literal('unused'), lines: z.array(z.int()) }),
    ]),
  ),
  /** Starts a previewed address change as a run, and returns at once. `runs.resume` continues an interrupted one. */
  'move.begin': call(z.strictObject({ dir: path, request: anyMoveRequest }), z.strictObject({ run: z.string() })),
};
