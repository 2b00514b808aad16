import type { Finding } from '../../../shared/preflight/check.ts';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { checksWords } from '../../locales/checks.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { namedChecks, nameOfCheck } from './named-checks.ts';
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
  /** The checks that were not made. */
  readonly without: readonly string[];
}) {
  const words = useWords(checksWords);
  const language = useLanguage();
  const nameOf = (check: string) => nameOfCheck(check, language);
  const made = namedChecks.map(({ id }) => id).filter((id) => !without.includes(id));
  const rows = resultsOf(findings, accepted, { hosts, checks: made })[byHost ? 'hosts' : 'checks'];
  return (
    <TablePanel
      title={words.checked}
      aside={<span className="quiet">{words.checkedSum(made.length, hosts.length)}</span>}
      heads={[byHost ? words.host : words.check, words.result, '']}
      rows={rows}
      urgency={({ result }) => urgencyOf(result)}
      first={namedChecks.length}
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
