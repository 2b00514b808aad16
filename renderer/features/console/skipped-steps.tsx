import { titleIn } from '../../../shared/operations/run/skipping.ts';
import { skipCost } from '../../../shared/operations/step-kinds.ts';
import { wordsOf } from '../../../shared/operations/step-kinds.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { statusWords } from '../../locales/status.ts';

/** The skipped steps of the deployment, with their consequences. */
export function SkippedSteps({ steps }: { readonly steps: readonly string[] }) {
  const messages = useWords(statusWords);
  const language = useLanguage();
  if (steps.length === 0) return null;
  return (
    <TablePanel
      title={messages.skipped}
      aside={<span className="chip warn number">{steps.length}</span>}
      heads={[messages.step, messages.host, messages.cost]}
      rows={steps}
    >
      {(step) => {
        const title = titleIn(step);
        return (
          <tr key={step}>
            <td className="whole">{wordsOf(title, language)}</td>
            <td className="mono whole">{step.slice(title.length + 1)}</td>
            <td>{skipCost(title, language)}</td>
          </tr>
        );
      }}
    </TablePanel>
  );
}
