import { Button } from '@mantine/core';
import { useAction } from '../../api/use-action.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { useWords } from '../../locales/language.tsx';
import { statusWords } from '../../locales/status.ts';
import { goTo } from '../../router/use-route.tsx';
import { useClusterStore } from '../../store/use-cluster.tsx';

/** Every test of the cluster, as a run: what a look at its parts cannot show. */
export function VerifyPanel() {
  const words = useWords(statusWords);
  const store = useClusterStore();
  const verify = useAction(async (engine, signal) => {
    const { dir } = store.getState().summary;
    await engine['runs.verify']({ dir }, signal);
    await store.getState().refresh();
    goTo({ page: 'cluster', dir, step: 'deploy' });
  });
  return (
    <Panel
      title={words.verify}
      aside={
        <Button size="xs" variant="default" loading={verify.busy} onClick={() => verify.run()}>
          {words.doVerify}
        </Button>
      }
    >
      <p className="quiet">{words.verifyLead}</p>
      <ProblemList problems={verify.problems} />
    </Panel>
  );
}
