import { Button } from '@mantine/core';
import { findAcceptance } from '../../../shared/preflight/accept.ts';
import { remedyCommands } from '../../../shared/preflight/fixes.ts';
import { Commands } from '../../components/copy-button.tsx';
import { ProblemCard } from '../../components/problem-card.tsx';
import { useMessages } from '../../locales/language.tsx';
import { wizardMessages } from '../../locales/wizard.ts';
import { useAccepted } from '../../store/accepted.ts';
import { useEdit } from '../../store/use-cluster.tsx';
import { type IdenticalFindings, mergeFindingProblems, effectiveSeverity } from './group-findings.ts';

/** A preflight finding on one or several hosts, with its actions: copy commands, check again, or accept it. */
export function FindingCard({
  group,
  surveying: isChecking,
  survey: checkHosts,
  accept,
}: {
  readonly group: IdenticalFindings;
  readonly surveying: boolean;
  /** Probes these hosts again and repeats their preflight checks. */
  readonly survey: (only: readonly string[]) => void;
  readonly accept?: (group: IdenticalFindings) => void;
}) {
  const messages = useMessages(wizardMessages);
  const edit = useEdit();
  const accepted = useAccepted();
  const [finding] = group;
  const acceptances = new Set(group.map((one) => findAcceptance(one, accepted)));
  const [acceptance] = acceptances;
  const hosts = group.flatMap(({ problem: { host } }) => host ?? []);
  const commands = remedyCommands(finding);
  const revoke = () => edit((draft) => ({ ...draft, accepted: draft.accepted.filter((one) => !acceptances.has(one)) }));
  return (
    <ProblemCard problem={mergeFindingProblems(group)} hosts={hosts} severity={effectiveSeverity(finding, accepted)}>
      {commands.length > 0 && <Commands lines={commands} />}
      {hosts.length > 0 && (
        <Button size="xs" variant="default" loading={isChecking} onClick={() => checkHosts(hosts)}>
          {messages.checkHost}
        </Button>
      )}
      {acceptance !== undefined ? (
        <>
          <span className="quiet">{messages.acceptedBy(acceptance.by, acceptance.reason)}</span>
          <Button size="xs" variant="subtle" onClick={revoke}>
            {messages.revoke}
          </Button>
        </>
      ) : finding.severity !== 'blocker' || accept === undefined ? null : finding.acceptable ? (
        <Button size="xs" variant="subtle" onClick={() => accept(group)}>
          {messages.openAcceptDialog}
        </Button>
      ) : (
        <span className="quiet">{messages.notAcceptable}</span>
      )}
    </ProblemCard>
  );
}
