import { consoleWords } from '../../locales/console.ts';
import { useWords } from '../../locales/language.tsx';
import { useCluster } from '../../store/use-cluster.tsx';
import { FlowButton } from './flow-button.tsx';

/** Plans a paused upgrade again, from the versions that the nodes have now. */
export function ResumeUpgrade({ variant }: { readonly variant: 'filled' | 'default' }) {
  const messages = useWords(consoleWords);
  const condition = useCluster(({ summary }) => summary.condition);
  if (condition?.kind !== 'upgrade-paused') return null;
  return (
    <FlowButton
      variant={variant}
      flow={() => ({ operation: 'upgrade', bundle: condition.bundle, services: condition.services, accepted: [] })}
    >
      {messages.resumeUpgrade}
    </FlowButton>
  );
}
