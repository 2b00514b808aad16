import type { UnusableCluster } from '../../../shared/contract/clusters.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { welcomeMessages } from '../../locales/welcome.ts';
import { RemoveFromListCell, useRemoveFromList } from './forget-cluster.tsx';
import { useProblemTexts } from '../../components/use-problem-texts.ts';

/** Known workspaces that cannot be shown any more, and why: the medium was removed, or the directory was moved or damaged. */
export function UnusableClusters({
  list,
  onChanged,
}: {
  readonly list: readonly UnusableCluster[];
  readonly onChanged: () => void;
}) {
  const messages = useMessages(welcomeMessages);
  const language = useLanguage();
  const { explainForUi } = useProblemTexts();
  const [forget, problems] = useRemoveFromList(onChanged);
  if (list.length === 0) return null;
  return (
    <Panel title={messages.unusable} flush>
      <table className="plain clusters">
        <thead>
          <tr>
            <th>{messages.folder}</th>
            <th>{messages.reason}</th>
            <th>
              <span className="unseen">{messages.removeFromList}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {list.map(({ dir, problems: [first] }) => (
            <tr key={dir}>
              <td className="mono" title={dir}>
                {dir}
              </td>
              <td>{first && explainForUi(first, language).what}</td>
              <RemoveFromListCell name={dir} forget={() => forget(dir)} />
            </tr>
          ))}
        </tbody>
      </table>
      <ProblemList problems={problems} />
    </Panel>
  );
}
