import { z } from 'zod';
import { problem } from '../problems/problem-schema.ts';
import { call, stream } from './define.ts';
import { question } from './hosts.ts';
import { instant, path } from './scalars.ts';

const asked = z.strictObject({ type: z.literal('question'), question });
const name = z.string().max(300);
/** The public part of a bootstrap token. */
const tokenId = z.string().regex(/^[a-z0-9]{6}$/);

/** Calls that give users and hosts access to a cluster. */
export const credentials = {
  /**
   * Issues a kubeconfig for a user, and writes it into the workspace's `exports`. It cannot be revoked, so a request with warnings
   * issues nothing unless `acceptsWarnings` is set. Contacts no host. @throws `kubeconfig.*`, `vault.locked`
   */
  'kubeconfigs.create': call(
    z.strictObject({ dir: path, user: name, groups: z.array(name).max(100), days: z.number(), acceptsWarnings: z.boolean() }),
    z.strictObject({
      warnings: z.array(problem),
      created: z.strictObject({ path, file: z.string().describe('for `handOver.read`'), notAfter: instant }).optional(),
    }),
  ),
  /** The bootstrap tokens, without their secret parts. @throws `token.failed` */
  'tokens.list': stream(
    z.strictObject({ dir: path }),
    z.discriminatedUnion('type', [
      asked,
      z.strictObject({
        type: z.literal('tokens'),
        tokens: z.array(
          z.strictObject({ id: tokenId, expires: z.string().optional().describe('ISO 8601'), description: z.string() }),
        ),
      }),
    ]),
  ),
  /** Creates a bootstrap token, and sends the command with which a worker joins by hand. It is stored nowhere. @throws `token.failed` */
  'tokens.create': stream(
    z.strictObject({
      dir: path,
      minutes: z
        .int()
        .min(1)
        .max(30 * 24 * 60),
    }),
    z.discriminatedUnion('type', [asked, z.strictObject({ type: z.literal('command'), command: z.string() })]),
  ),
  /** Ends when the token is deleted. @throws `token.unknown`, `token.failed` */
  'tokens.delete': stream(z.strictObject({ dir: path, id: tokenId }), asked),
};
