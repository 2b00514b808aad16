import { Suspense, useEffect, useState } from 'react';
import { useEngine } from '../api/engine.tsx';
import { problemsOf, type Problems } from '../api/problems-of.ts';
import { ProblemList } from '../components/problem-card.tsx';
import { Screen } from '../components/screen.tsx';
import { Loading } from '../components/states.tsx';
import { UnlockButton } from '../components/unlock-button.tsx';
import { Named } from '../components/setting-link.tsx';
import { NameContext, SyncContext, UnlockContext } from '../components/remedy-contexts.ts';
import { useWords } from '../locales/language.tsx';
import { shell } from '../locales/shell.ts';
import { consolePages, isConsolePage } from '../router/console-pages.ts';
import type { ScreenName } from '../router/route.ts';
import { openCluster, type ClusterStore } from '../store/cluster.ts';
import { ClusterContext, useCluster } from '../store/use-cluster.tsx';
import { Frame } from './frame.tsx';
import { PendingBar } from './pending-bar.tsx';
import { PracticeExercises } from './practice-exercises.tsx';
import { PracticeFaults } from './practice-faults.tsx';
import { Questions } from './questions.tsx';
import { FlowDialog, OverviewPage, RunPage, screens } from './screens.ts';
import { Sidebar } from './sidebar.tsx';
import { useRunEnd } from './use-run-end.ts';
import { VaultLocked } from './vault-locked.tsx';
import { SyncButton } from '../components/sync-button.tsx';
import { hasPending } from '../store/pending.ts';
import { LookContext, useLook } from '../store/use-look.ts';
import { wasBegun } from '../store/was-begun.ts';

type Opening =
  | { readonly state: 'opening' }
  | { readonly state: 'failed'; readonly problems: Problems }
  | { readonly state: 'open'; readonly store: ClusterStore };

/** The workspace of a cluster and the screen to show: a named one, an earlier run, or the overview. */
interface Opens {
  readonly dir: string;
  readonly step: ScreenName | undefined;
  readonly run: string | undefined;
}

/** Opens a cluster and shows one of its screens. Its store exists as long as the cluster is shown. */
export function OpenCluster({ dir, step, run }: Opens) {
  const engine = useEngine();
  const words = useWords(shell);
  const [opening, setOpening] = useState<Opening>({ state: 'opening' });
  const [round, setRound] = useState(0);
  useEffect(() => {
    const left = new AbortController();
    let store: ClusterStore | undefined;
    const flush = () => void store?.getState().flush();
    openCluster(engine, dir, left.signal).then(
      (opened) => {
        if (left.signal.aborted) return;
        store = opened;
        setOpening({ state: 'open', store: opened });
      },
      (thrown: unknown) => {
        if (!left.signal.aborted) setOpening({ state: 'failed', problems: problemsOf(thrown) });
      },
    );
    // The window may be closed or hidden at any time.
    window.addEventListener('pagehide', flush);
    document.addEventListener('visibilitychange', flush);
    // The same cluster may have been changed in another window.
    const catchUp = () =>
      void store
        ?.getState()
        .catchUp()
        .catch(() => undefined);
    window.addEventListener('focus', catchUp);
    return () => {
      window.removeEventListener('pagehide', flush);
      document.removeEventListener('visibilitychange', flush);
      window.removeEventListener('focus', catchUp);
      flush();
      left.abort();
    };
  }, [engine, dir, round]);

  if (opening.state === 'open')
    return (
      <ClusterContext value={opening.store}>
        <UnlockContext value={UnlockButton}>
          <SyncContext value={SyncButton}>
            <NameContext value={Named}>
              <Opened dir={dir} step={step} run={run} />
            </NameContext>
          </SyncContext>
        </UnlockContext>
      </ClusterContext>
    );
  return (
    <Frame>
      {opening.state === 'opening' ? (
        <Loading what={words.opening} />
      ) : (
        <Screen title={words.cannotOpen} lead={<code>{dir}</code>}>
          <ProblemList
            problems={opening.problems}
            retry={() => {
              setOpening({ state: 'opening' });
              setRound((n) => n + 1);
            }}
          />
        </Screen>
      )}
    </Frame>
  );
}

function Opened({ dir, step, run }: Opens) {
  const summary = useCluster((state) => state.summary);
  const saving = useCluster((state) => state.saving);
  useRunEnd(step === 'deploy' || (run !== undefined && run === summary.run?.id));
  const isPending = useCluster(hasPending);
  const flow = useCluster((state) => state.flow);
  const visit = useCluster((state) => state.visit);
  useEffect(() => step && visit(step), [step, visit]);
  const isLive = run === undefined && (step === undefined || (isConsolePage(step) && consolePages[step].showsStatus === true));
  const look = useLook(dir, isLive && wasBegun(summary));
  const Page = step === undefined ? OverviewPage : screens[step];
  const practice = (
    <>
      <PracticeExercises />
      <PracticeFaults />
    </>
  );
  return (
    <LookContext value={look}>
      <Frame
        cluster={{ summary, saving, isPending, practice }}
        sidebar={<Sidebar dir={dir} current={run === undefined ? step : 'history'} />}
      >
        {saving.state === 'failed' && <ProblemList problems={saving.problems} />}
        {/* Security has its own button, and the status names the locked vault itself */}
        {step !== 'security' && !(isLive && wasBegun(summary)) && <VaultLocked dir={dir} screen={step ?? run ?? ''} />}
        {isPending && summary.stage !== 'running' && step !== 'confirm' && <PendingBar />}
        {run === undefined ? <Page /> : <RunPage key={run} dir={dir} run={run} />}
        {flow !== undefined && (
          <Suspense>
            <FlowDialog flow={flow} />
          </Suspense>
        )}
        <Questions />
      </Frame>
    </LookContext>
  );
}
