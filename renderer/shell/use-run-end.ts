import { useEffect, useRef } from 'react';
import { runTitles } from '../../shared/operations/requests.ts';
import { isLost, useStream } from '../api/use-stream.ts';
import { showInTab, showRunInTab } from '../components/tab.ts';
import { useLanguage } from '../locales/language.tsx';
import { useCluster, useClusterStore } from '../store/use-cluster.tsx';

/**
 * Follows the run in progress on every screen of a cluster: how far it is, whether it is paused, and the cluster's state when it
 * ends.
 * @param followed whether the present screen already follows the run
 */
export function useRunEnd(followed: boolean): void {
  const store = useClusterStore();
  const { dir, name, run, stage } = useCluster((state) => state.summary);
  const id = stage === 'running' && !followed ? (run?.id ?? '') : '';
  const steps = useRef({ done: 0, total: 0, failed: false });
  const streaming = useStream(
    id,
    (engine, signal) => engine['runs.follow']({ dir, run: id }, signal),
    (item) => {
      if (item.type === 'paused') store.getState().tellPaused(item.paused);
      if (item.type === 'question') store.getState().ask(item.question);
      if (item.type !== 'events') return;
      for (const event of item.events) {
        if (event.type === 'run-started') steps.current = { done: 0, total: event.steps.length, failed: false };
        if (event.type !== 'step-finished') continue;
        steps.current.done += 1;
        steps.current.failed ||= event.outcome === 'failed';
      }
      showRunInTab(name, steps.current.done, steps.current.total, steps.current.failed);
    },
  );
  useEffect(() => (id === '' ? undefined : () => showInTab(undefined)), [id]);
  useEffect(() => {
    // not needed if the cluster was closed or the engine is lost
    if (streaming.state === 'ended')
      store
        .getState()
        .catchUp()
        .catch(() => undefined);
    if (isLost(streaming)) store.getState().lose();
  }, [streaming, store]);
  useEndNotice();
}

/**
 * Says that a run has ended if nobody sees the page: in the tab until somebody does, and as a notification of the system if that is
 * allowed.
 */
function useEndNotice(): void {
  const language = useLanguage();
  const { name, run, stage } = useCluster((state) => state.summary);
  const before = useRef(stage);
  useEffect(() => {
    const hasEnded = before.current === 'running' && stage !== 'running';
    before.current = stage;
    const outcome = run?.outcome;
    if (!hasEnded || !document.hidden || outcome === undefined || outcome === 'cancelled') return undefined;
    const title = runTitles(run ?? {}, language)[outcome];
    if ('Notification' in window && Notification.permission === 'granted') {
      const notice = new Notification(`${name}: ${title}`, { tag: run?.id ?? name });
      notice.onclick = () => window.focus();
    }
    // what showed the progress takes it away first
    const later = setTimeout(() =>
      showInTab({ text: `${title} · ${name}`, share: 1, tone: outcome === 'success' ? 'good' : 'bad' }),
    );
    const seen = () => showInTab(undefined);
    document.addEventListener('visibilitychange', seen, { once: true });
    return () => {
      clearTimeout(later);
      document.removeEventListener('visibilitychange', seen);
      seen();
    };
  }, [stage]);
}
