import type { Finding } from '../../../shared/preflight/check.ts';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { checksWords } from '../../locales/checks.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { namedChecks, nameOfCheck, resultsOf, urgencyOf, type Result } from './results.ts';

const tones = { passed: 'quiet', accepted: 'chip', warning: 'chip warn', blocker: 'chip bad' } satisfies Record<
  Result['result'],
  string
>;

/** A table of all checks that ran and their results, as needed for an acceptance test. */
export function Checked({
  findings,
  accepted,
  hosts,
  byHost,
  without: skippedChecks,
}: {
  readonly findings: readonly Finding[];
  readonly accepted: readonly Acceptance[];
  readonly hosts: readonly string[];
  /** Whether there is a row per host instead of a row per check. */
  readonly byHost: boolean;
  /** The ids of the checks that did not run. */
  readonly without: readonly string[];
}) {
  const messages = useWords(checksWords);
  const language = useLanguage();
  const checkName = (check: string) => nameOfCheck(check, language);
  const checkIds = namedChecks.map(({ id }) => id).filter((id) => !skippedChecks.includes(id));
  const rows = resultsOf(findings, accepted, { hosts, checks: checkIds })[byHost ? 'hosts' : 'checks'];
  return (
    <TablePanel
      title={messages.checked}
      aside={<span className="quiet">{messages.checkedSummary(checkIds.length, hosts.length)}</span>}
      heads={[byHost ? messages.host : messages.check, messages.result, '']}
      rows={rows}
      urgency={({ result }) => urgencyOf(result)}
      first={namedChecks.length}
      textOf={({ name, result, about }) => [checkName(name), messages.results[result], ...about.map(checkName)].join(' ')}
    >
      {({ name, result, about }) => (
        <tr key={name}>
          <td className={byHost ? 'mono whole' : 'whole'}>{byHost ? name : checkName(name)}</td>
          <td className="whole">
            <span className={tones[result]}>{messages.results[result]}</span>
          </td>
          <td className={byHost ? 'rest' : 'rest mono'}>
            {about.map((subject) => (byHost ? checkName(subject) : subject)).join(byHost ? ' · ' : ' ')}
          </td>
        </tr>
      )}
    </TablePanel>
  );
}
