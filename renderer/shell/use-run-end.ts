import { useEffect, useRef } from 'react';
import { runTitles } from '../../shared/operations/requests.ts';
import { isDisconnected, useStream } from '../api/use-stream.ts';
import { setTabProgress, setTabRunProgress } from '../components/tab-progress.ts';
import { useLanguage } from '../locales/language.tsx';
import { useCluster, useClusterStore } from '../store/use-cluster.tsx';

/**
 * Follows the run in progress on every screen of a cluster: tracks its progress and pauses, and reloads the cluster when it ends.
 * @param isFollowedByScreen whether the current screen already follows the run
 */
export function useRunEnd(isFollowedByScreen: boolean): void {
  const store = useClusterStore();
  const { dir, name, run, stage } = useCluster((state) => state.summary);
  const id = stage === 'running' && !isFollowedByScreen ? (run?.id ?? '') : '';
  const steps = useRef({ done: 0, total: 0, failed: false });
  const stream = useStream(
    id,
    (engine, signal) => engine['runs.follow']({ dir, run: id }, signal),
    (item) => {
      if (item.type === 'paused') store.getState().setRunPaused(item.paused);
      if (item.type === 'question') store.getState().showQuestion(item.question);
      if (item.type !== 'events') return;
      for (const event of item.events) {
        if (event.type === 'run-started') steps.current = { done: 0, total: event.steps.length, failed: false };
        if (event.type !== 'step-finished') continue;
        steps.current.done += 1;
        steps.current.failed ||= event.outcome === 'failed';
      }
      setTabRunProgress(name, steps.current.done, steps.current.total, steps.current.failed);
    },
  );
  useEffect(() => (id === '' ? undefined : () => setTabProgress(undefined)), [id]);
  useEffect(() => {
    // errors are ignored: the cluster was closed, or the engine is disconnected
    if (stream.state === 'ended')
      store
        .getState()
        .reload()
        .catch(() => undefined);
    if (isDisconnected(stream)) store.getState().markDisconnected();
  }, [stream, store]);
  useEndNotice();
}

/**
 * Announces the end of a run while the page is hidden: in the tab until it is visible again, and as a desktop notification if
 * permitted.
 */
function useEndNotice(): void {
  const language = useLanguage();
  const { name, run, stage } = useCluster((state) => state.summary);
  const previousStage = useRef(stage);
  useEffect(() => {
    const hasEnded = previousStage.current === 'running' && stage !== 'running';
    previousStage.current = stage;
    const outcome = run?.outcome;
    if (!hasEnded || !document.hidden || outcome === undefined || outcome === 'cancelled') return undefined;
    const title = runTitles(run ?? {}, language)[outcome];
    if ('Notification' in window && Notification.permission === 'granted') {
      const notice = new Notification(`${name}: ${title}`, { tag: run?.id ?? name });
      notice.onclick = () => window.focus();
    }
    // deferred, because the progress display first clears the tab
    const timer = setTimeout(() =>
      setTabProgress({ text: `${title} · ${name}`, share: 1, tone: outcome === 'success' ? 'good' : 'bad' }),
    );
    const clearTab = () => setTabProgress(undefined);
    document.addEventListener('visibilitychange', clearTab, { once: true });
    return () => {
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', clearTab);
      clearTab();
    };
  }, [stage]);
}
