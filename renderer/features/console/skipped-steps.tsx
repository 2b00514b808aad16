import { stepTitleFromId } from '../../../shared/operations/run/skipping.ts';
import { skipConsequence } from '../../../shared/operations/step-kinds.ts';
import { stepLabel } from '../../../shared/operations/step-kinds.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { statusPageMessages } from '../../locales/status.ts';

/** The skipped steps of the deployment, with their consequences. */
export function SkippedSteps({ steps }: { readonly steps: readonly string[] }) {
  const messages = useMessages(statusPageMessages);
  const language = useLanguage();
  if (steps.length === 0) return null;
  return (
    <TablePanel
      title={messages.skipped}
      headerExtra={<span className="chip warn number">{steps.length}</span>}
      headers={[messages.step, messages.host, messages.cost]}
      rows={steps}
    >
      {(step) => {
        const title = stepTitleFromId(step);
        return (
          <tr key={step}>
            <td className="whole">{stepLabel(title, language)}</td>
            <td className="mono whole">{step.slice(title.length + 1)}</td>
            <td>{skipConsequence(title, language)}</td>
          </tr>
        );
      }}
    </TablePanel>
  );
}
