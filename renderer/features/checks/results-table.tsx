import type { Finding } from '../../../shared/preflight/check.ts';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { checksMessages } from '../../locales/checks.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { listedChecks, checkLabel, summariseChecks, resultUrgency, type CheckSummary } from './results.ts';

const tones = {
  passed: '',
  'not-applicable': 'quiet',
  accepted: 'chip',
  warning: 'chip warn',
  blocker: 'chip bad',
} satisfies Record<CheckSummary['result'], string>;

/** A table of all preflight checks that ran and their results, as needed for an acceptance test. */
export function CheckResultsTable({
  findings,
  accepted,
  hosts,
  byHost,
  skippedChecks,
  inapplicableChecks,
}: {
  readonly findings: readonly Finding[];
  readonly accepted: readonly Acceptance[];
  readonly hosts: readonly string[];
  /** Whether there is a row per host instead of a row per check. */
  readonly byHost: boolean;
  /** The ids of the checks that did not run. */
  readonly skippedChecks: readonly string[];
  readonly inapplicableChecks: readonly string[];
}) {
  const messages = useMessages(checksMessages);
  const language = useLanguage();
  const checkName = (check: string) => checkLabel(check, language);
  const checkIds = listedChecks.map(({ id }) => id).filter((id) => !skippedChecks.includes(id));
  const results = summariseChecks(findings, accepted, { hosts, checks: checkIds, inapplicable: inapplicableChecks });
  const rows = results[byHost ? 'hosts' : 'checks'];
  const checkCount = results.checks.filter(({ result }) => result !== 'not-applicable').length;
  return (
    <TablePanel
      title={messages.checked}
      headerExtra={<span className="quiet">{messages.checkedSummary(checkCount, hosts.length)}</span>}
      headers={[byHost ? messages.host : messages.check, messages.result, '']}
      rows={rows}
      urgency={({ result }) => resultUrgency(result)}
      limit={listedChecks.length}
      getSearchText={({ name, result, subjects }) =>
        [checkName(name), messages.results[result], ...subjects.map(checkName)].join(' ')
      }
    >
      {({ name, result, subjects: hostsOrChecks }) => (
        <tr key={name}>
          <td className={byHost ? 'mono whole' : 'whole'}>{byHost ? name : checkName(name)}</td>
          <td className="whole">
            <span className={tones[result]}>{messages.results[result]}</span>
          </td>
          <td className={byHost ? 'rest' : 'rest mono'}>
            {hostsOrChecks.map((id) => (byHost ? checkName(id) : id)).join(byHost ? ' · ' : ' ')}
          </td>
        </tr>
      )}
    </TablePanel>
  );
}
