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

/** The three questions of health with their answers, as rows of a description list. */
export function HealthAnswers({ health, status }: { readonly health: HealthReport; readonly status: ClusterStatus }) {
  const { works, masters, tolerates, reboots } = health;
  const words = useWords(statusWords);
  const language = useLanguage();
  const questions = healthWords[language];
  const survives = allOf(masters.map((master) => master.survives));
  // of a master that is lost already there is nothing to say
  const lost = lostHosts(status);
  const left = masters.filter(({ host }) => !lost.has(host));
  const eachStopsApi = left.every(
    (master) => master.survives === 'no' && master.lacks.some((part) => ['quorum', 'api-server', 'endpoint'].includes(part)),
  );
  const comesBack = allOf(reboots.map((host) => host.comesBack));
  const hostsWith = (answer: Answer) => reboots.filter((one) => one.comesBack === answer).map(({ host }) => host);
  return (
    <>
      <Answered question={questions.works} answer={works} bad="bad" />
      <Answered question={questions.redundancy} answer={survives}>
        {isWorking(status.state) && (tolerates > 0 || eachStopsApi) && toleranceWords(tolerates, language)}
        {survives !== 'yes' && (
          <ul>
            {left.map(({ host, survives: answer, lacks }) => (
              <li key={host}>
                <span className="mono">{host}</span> {words.without[answer](lackWords(lacks, language))}
              </li>
            ))}
          </ul>
        )}
      </Answered>
      <Answered question={questions.reboot} answer={comesBack}>
        {(['no', 'unknown'] as const)
          .filter((answer) => hostsWith(answer).length > 0)
          .map((answer) => words.reboots[answer](listed(hostsWith(answer), language, 6)))
          .join(' ')}
      </Answered>
    </>
  );
}

function Answered({
  question,
  answer,
  bad = 'warn',
  children,
}: {
  readonly question: string;
  readonly answer: Answer;
  /** The colour of a no. */
  readonly bad?: 'warn' | 'bad';
  readonly children?: ReactNode;
}) {
  const { answers } = healthWords[useLanguage()];
  return (
    <>
      <dt>{question}</dt>
      <dd>
        <strong className="answer">
          <Mark as={answer === 'yes' ? '' : answer === 'no' ? bad : 'warn'}>{answers[answer]}</Mark>
        </strong>{' '}
        {children}
      </dd>
    </>
  );
}
