import { Button } from '@mantine/core';
import { useAction } from '../../api/use-action.ts';
import { useCall } from '../../api/use-call.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import { surveyPageMessages } from '../../locales/survey.ts';
import { routeToHash, welcomeRoute } from '../../router/route.ts';
import { goTo } from '../../router/use-route.tsx';
import { NewCluster } from '../welcome/new-cluster.tsx';
import { RecentClusters } from '../welcome/recent-clusters.tsx';

/** Starts a survey (a read-only probe of hosts), on real servers or on simulated "practice" nodes, and lists earlier surveys. */
export function BeginSurvey() {
  const messages = useMessages(surveyPageMessages);
  const common = useMessages(commonMessages);
  const [listing, refetch] = useCall('surveys', (engine, signal) => engine['clusters.list']({}, signal));
  const surveys = listing.state === 'answered' ? listing.answer.clusters.filter(({ stage }) => stage === 'survey') : [];
  const startPractice = useAction(async (engine, signal) => {
    const size = { masters: 3, workers: 2, speed: 10, purpose: 'survey' as const };
    const { dir } = await engine['practice.start'](size, signal);
    goTo({ page: 'cluster', dir, step: 'nodes' });
  });
  return (
    <Screen
      title={messages.beginTitle}
      lead={messages.beginLead}
      actions={
        <Button variant="default" component="a" href={routeToHash(welcomeRoute)}>
          {common.back}
        </Button>
      }
    >
      <div className="choices">
        <NewCluster
          title={messages.realServersTitle}
          lead={messages.realServersLead}
          label={messages.name}
          submitLabel={messages.begin}
          firstStep="nodes"
          purpose="survey"
        />
        <section className="panel choice practise" aria-labelledby="practise">
          <h2 id="practise">{messages.practise}</h2>
          <p className="quiet">{messages.practiseLead}</p>
          <Button variant="default" onClick={() => startPractice.run()} loading={startPractice.busy}>
            {messages.startPractice}
          </Button>
        </section>
      </div>
      <ProblemList problems={startPractice.problems} />
      {surveys.length > 0 && (
        <RecentClusters title={messages.previousSurveys} clusters={{ state: 'answered', answer: surveys }} refetch={refetch} />
      )}
    </Screen>
  );
}
