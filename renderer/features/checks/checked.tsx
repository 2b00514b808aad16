import { checks } from '../../../shared/checks/all.ts';
import type { Finding } from '../../../shared/checks/check.ts';
import type { Acceptance } from '../../../shared/draft/draft.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { checksWords } from '../../locales/checks.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { resultsOf, type Result, urgencyOf } from './results.ts';

const tones = { passed: 'quiet', accepted: 'chip', warning: 'chip warn', blocker: 'chip bad' } satisfies Record<
  Result['result'],
  string
>;

/** Every check that was made, with its result: what an acceptance asks for. */
export function Checked({
  findings,
  accepted,
  hosts,
  byHost,
  without,
}: {
  readonly findings: readonly Finding[];
  readonly accepted: readonly Acceptance[];
  readonly hosts: readonly string[];
  /** One line for each host, or else for each check. */
  readonly byHost: boolean;
  /** A check that was not made. */
  readonly without: string | undefined;
}) {
  const words = useWords(checksWords);
  const language = useLanguage();
  const nameOf = (check: string) => checks.find(({ id }) => id === check)?.name[language] ?? check;
  const made = checks.map(({ id }) => id).filter((id) => id !== without);
  const rows = resultsOf(findings, accepted, { hosts, checks: made })[byHost ? 'hosts' : 'checks'];
  return (
    <TablePanel
      title={words.checked}
      aside={<span className="quiet">{words.checkedSum(made.length, hosts.length)}</span>}
      heads={[byHost ? words.host : words.check, words.result, '']}
      rows={rows}
      urgency={({ result }) => urgencyOf(result)}
      first={checks.length}
      textOf={({ name, result, about }) => [nameOf(name), words.results[result], ...about.map(nameOf)].join(' ')}
    >
      {({ name, result, about }) => (
        <tr key={name}>
          <td className={byHost ? 'mono whole' : 'whole'}>{byHost ? name : nameOf(name)}</td>
          <td className="whole">
            <span className={tones[result]}>{words.results[result]}</span>
          </td>
          <td className={byHost ? 'rest' : 'rest mono'}>
            {about.map((one) => (byHost ? nameOf(one) : one)).join(byHost ? ' · ' : ' ')}
          </td>
        </tr>
      )}
    </TablePanel>
  );
}
