import { type ClusterRecord, listMovingControlPlaneNodes } from '../../cluster/record.ts';
import { stepId } from '../../plan/step-draft.ts';
import { moveNode } from '../../plan/steps/node-lifecycle.ts';
import { problem } from '../../problems/problem.ts';
import type { Leaves } from '../unfinished/declaration.ts';
import type { AnyMoveRequest } from './rolling/request.ts';

/** A worker that a move has skipped holds nothing up. One whose own move was interrupted does. */
const isPending = (request: AnyMoveRequest, record: ClusterRecord): boolean =>
  listMovingControlPlaneNodes(record).length > 0 ||
  (request.operation === 'move-nodes' &&
    request.hosts.some((host) => host.from.nodeAddress !== host.to.nodeAddress && record.left?.includes(stepId(moveNode, host))));

/** What every kind of move leaves. It pauses while a master keeps an old address or endpoint. */
export const leavesAddresses: Leaves<AnyMoveRequest> = {
  change: 'addresses',
  isPausedAfter: isPending,
  isOver: (request, record) => !isPending(request, record),
  refusal: (_, __, record) =>
    listMovingControlPlaneNodes(record).map(({ name: host }) => problem('health.move-unfinished', {}, { host })),
};
