import { consoleMessages } from '../../locales/console.ts';
import { useMessages } from '../../locales/language.tsx';
import { useCluster } from '../../store/use-cluster.tsx';
import { OperationButton } from './operation-button.tsx';

/** Plans a paused upgrade again, from the versions that the nodes have now. */
export function ResumeUpgrade({ variant }: { readonly variant: 'filled' | 'default' }) {
  const messages = useMessages(consoleMessages);
  const condition = useCluster(({ summary }) => summary.condition);
  if (condition?.kind !== 'upgrade-paused') return null;
  return (
    <OperationButton
      variant={variant}
      buildRequest={() => ({ operation: 'upgrade', bundle: condition.bundle, services: condition.services, accepted: [] })}
    >
      {messages.resumeUpgrade}
    </OperationButton>
  );
}
