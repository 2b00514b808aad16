import type { ReactNode } from 'react';
import { lostHosts } from '../../../shared/cluster/advice.ts';
import { type ClusterStatus, isWorking } from '../../../shared/cluster/status.ts';
import { allOf, type Answer, type HealthReport } from '../../../shared/cluster/health-report.ts';
import { lackWords, toleranceWords } from '../../../shared/cluster/problems/words.ts';
import { healthWords } from '../../../shared/health/problems/words.ts';
import { listed } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { statusWords } from '../../locales/status.ts';
import { Mark } from './mark.tsx';

/**
 * The three health questions (does it work, is it redundant, does it survive a reboot) and their answers, as description list
 * rows.
 */
export function HealthAnswers({ health, status }: { readonly health: HealthReport; readonly status: ClusterStatus }) {
  const { works, masters, tolerates, reboots } = health;
  const messages = useWords(statusWords);
  const language = useLanguage();
  const questions = healthWords[language];
  const survives = allOf(masters.map((master) => master.survives));
  // masters that are already lost are not listed
  const lostHostNames = lostHosts(status);
  const remainingMasters = masters.filter(({ host }) => !lostHostNames.has(host));
  const eachStopsApi = remainingMasters.every(
    (master) => master.survives === 'no' && master.lacks.some((part) => ['quorum', 'api-server', 'endpoint'].includes(part)),
  );
  const survivesReboot = allOf(reboots.map((host) => host.comesBack));
  const hostsWith = (answer: Answer) => reboots.filter((one) => one.comesBack === answer).map(({ host }) => host);
  return (
    <>
      <HealthAnswer question={questions.works} answer={works} bad="bad" />
      <HealthAnswer question={questions.redundancy} answer={survives}>
        {isWorking(status.state) && (tolerates > 0 || eachStopsApi) && toleranceWords(tolerates, language)}
        {survives !== 'yes' && (
          <ul>
            {remainingMasters.map(({ host, survives: answer, lacks: missingParts }) => (
              <li key={host}>
                <span className="mono">{host}</span> {messages.without[answer](lackWords(missingParts, language))}
              </li>
            ))}
          </ul>
        )}
      </HealthAnswer>
      <HealthAnswer question={questions.reboot} answer={survivesReboot}>
        {(['no', 'unknown'] as const)
          .filter((answer) => hostsWith(answer).length > 0)
          .map((answer) => messages.reboots[answer](listed(hostsWith(answer), language, 6)))
          .join(' ')}
      </HealthAnswer>
    </>
  );
}

function HealthAnswer({
  question,
  answer,
  bad: failureTone = 'warn',
  children,
}: {
  readonly question: string;
  readonly answer: Answer;
  /** The colour of the answer "no". */
  readonly bad?: 'warn' | 'bad';
  readonly children?: ReactNode;
}) {
  const { answers } = healthWords[useLanguage()];
  return (
    <>
      <dt>{question}</dt>
      <dd>
        <strong className="answer">
          <Mark as={answer === 'yes' ? '' : answer === 'no' ? failureTone : 'warn'}>{answers[answer]}</Mark>
        </strong>{' '}
        {children}
      </dd>
    </>
  );
}
