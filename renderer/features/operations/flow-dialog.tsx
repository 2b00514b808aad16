import type { Flow } from '../../store/cluster.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { RenewDialog } from '../cluster/renew-dialog.tsx';
import { AddNodesDialog } from './add-nodes-dialog.tsx';
import { DiscardDialog } from './discard-dialog.tsx';
import { OperationDialog } from './operation-dialog.tsx';
import { RepairDialog } from './repair-dialog.tsx';
import { ReplaceDialog } from './replace-dialog.tsx';
import { RollBackDialog } from './roll-back-dialog.tsx';

/** The dialog with which an operation begins. */
export function FlowDialog({ flow }: { readonly flow: Flow }) {
  const dir = useCluster(({ summary }) => summary.dir);
  const begin = useCluster((state) => state.begin);
  const close = () => begin(undefined);
  if (flow.operation === 'add-nodes') return <AddNodesDialog close={close} />;
  if (flow.operation === 'discard') return <DiscardDialog close={close} />;
  if (flow.operation === 'repair') return <RepairDialog close={close} />;
  if (flow.operation === 'replace') return <ReplaceDialog node={flow.node} close={close} />;
  if (flow.operation === 'roll-back') return <RollBackDialog {...flow} close={close} />;
  if (flow.operation === 'renew') return <RenewDialog dir={dir} goesOn={flow.goesOn} close={close} />;
  return <OperationDialog order={flow} close={close} />;
}
