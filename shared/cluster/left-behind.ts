import { stepId } from '../plan/step-draft.ts';
import { rejoinEtcd } from '../plan/steps/node-lifecycle.ts';
import type { ClusterRecord } from './record.ts';

/** Whether a move has gone on without this master. It has its old addresses, and etcd data that is no longer the cluster's. */
export const isLeftBehind = ({ left: pendingSteps }: Pick<ClusterRecord, 'left'>, node: { readonly name: string }): boolean =>
  pendingSteps?.includes(stepId(rejoinEtcd, node)) === true;
