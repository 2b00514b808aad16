import type { ReactNode } from 'react';
import { lostHosts } from '../../../shared/cluster/advice.ts';
import { type ClusterStatus, isWorking } from '../../../shared/cluster/status.ts';
import { allOf, type Answer, type HealthReport } from '../../../shared/cluster/health-report.ts';
import { formatMissingComponents, formatFailureTolerance } from '../../../shared/cluster/problems/labels.ts';
import { formatLacking, healthLabels } from '../../../shared/health/problems/labels.ts';
import { formatNameList } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { statusPageMessages } from '../../locales/status.ts';
import { StatusLabel } from './status-label.tsx';

const availabilityTones = { working: '', degraded: 'warn', down: 'bad', unknown: 'warn' } as const;

/**
 * The three health questions (does it work, is it redundant, does it survive a reboot) and their answers, as description list
 * rows.
 */
export function HealthAnswers({ health, status }: { readonly health: HealthReport; readonly status: ClusterStatus }) {
  const { availability, masters, tolerates: toleratedFailures, reboots } = health;
  const messages = useMessages(statusPageMessages);
  const language = useLanguage();
  const questions = healthLabels[language];
  const survivesMasterLoss = allOf(masters.map((master) => master.survives));
  // masters that are already lost are not listed
  const lostHostNames = lostHosts(status);
  const remainingMasters = masters.filter(({ host }) => !lostHostNames.has(host));
  const isEveryMasterRequired = remainingMasters.every(
    ({ survives, lacks: missingParts }) =>
      survives === 'no' && missingParts.some((part) => ['quorum', 'api-server', 'endpoint'].includes(part)),
  );
  const survivesReboot = allOf(reboots.map((host) => host.comesBack));
  const hostsWith = (answer: Answer) => reboots.filter((one) => one.comesBack === answer).map(({ host }) => host);
  return (
    <>
      <dt>{questions.works}</dt>
      <dd>
        <strong className="answer">
          <StatusLabel tone={availabilityTones[availability.state]}>{questions.states[availability.state]}</StatusLabel>
        </strong>{' '}
        {formatLacking(availability, language)}
      </dd>
      <HealthAnswer question={questions.redundancy} answer={survivesMasterLoss}>
        {isWorking(status.state) &&
          (toleratedFailures > 0 || isEveryMasterRequired) &&
          formatFailureTolerance(toleratedFailures, language)}
        {survivesMasterLoss !== 'yes' && !isEveryMasterRequired && (
          <ul>
            {remainingMasters.map(({ host, survives: answer, lacks: missingParts }) => (
              <li key={host}>
                <span className="mono">{host}</span>{' '}
                {messages.masterLoss[answer](formatMissingComponents(missingParts, language))}
              </li>
            ))}
          </ul>
        )}
      </HealthAnswer>
      <HealthAnswer question={questions.reboot} answer={survivesReboot}>
        {(['no', 'unknown'] as const)
          .filter((answer) => hostsWith(answer).length > 0)
          .map((answer) => messages.reboots[answer](formatNameList(hostsWith(answer), language, 6)))
          .join(' ')}
      </HealthAnswer>
    </>
  );
}

function HealthAnswer({
  question,
  answer,
  children,
}: {
  readonly question: string;
  readonly answer: Answer;
  readonly children?: ReactNode;
}) {
  const { answers } = healthLabels[useLanguage()];
  return (
    <>
      <dt>{question}</dt>
      <dd>
        <strong className="answer">
          <StatusLabel tone={answer === 'yes' ? '' : 'warn'}>{answers[answer]}</StatusLabel>
        </strong>{' '}
        {children}
      </dd>
    </>
  );
}
