import { useEffect, useRef, useState } from 'react';
import type { Output } from '../../../shared/contract/engine-api.ts';
import { useEngine, type Engine } from '../../api/engine.tsx';
import { toProblems } from '../../api/to-problems.ts';
import { type LogLines, LogView } from '../../components/log-view.tsx';
import { runPageMessages } from '../../locales/run.ts';
import { useMessages } from '../../locales/language.tsx';
import type { Problem } from '../../../shared/problems/problem.ts';

type Line = Output<'runs.log'>['lines'][number];
const pageLines = 500;
/** The maximum number of log pages in the cache. */
const maxPages = 40;
const refreshMs = 700;

interface LogSource {
  readonly dir: string;
  readonly run: string;
  readonly step: string;
}

/**
 * The whole output of one step. Pages are loaded as they come into view, a search reads all pages from the engine, and new lines
 * appear while the step runs.
 */
export function StepLog({
  source,
  live,
  causeLines,
}: {
  readonly source: LogSource;
  readonly live: boolean;
  /** The lines with known causes, the most likely first. They are highlighted, and the view starts at the first one. */
  readonly causeLines: readonly string[];
}) {
  const { logEmpty } = useMessages(runPageMessages);
  return <LogView log={useLog(source, live)} name={source.step} emptyText={logEmpty} live={live} causeLines={causeLines} />;
}

/** Loads a step's log in pages; polls the number of lines while the step runs. */
function useLog(source: LogSource, live: boolean): LogLines {
  const engine = useEngine();
  const { dir, run, step } = source;
  const [total, setTotal] = useState(0);
  const [problems, setProblems] = useState<readonly Problem[]>([]);
  const [, forceRender] = useState(0);
  const cacheRef = useRef({
    pages: new Map<number, readonly Line[]>(),
    loading: new Set<number>(),
    controller: new AbortController(),
  });
  useEffect(() => {
    const cache = { pages: new Map<number, readonly Line[]>(), loading: new Set<number>(), controller: new AbortController() };
    cacheRef.current = cache;
    const { signal } = cache.controller;
    const pollTotal = () => {
      engine['runs.log']({ dir, run, step, from: 0, count: 1 }, signal).then(
        (answer) => setTotal(answer.total),
        (error: unknown) => {
          if (!signal.aborted) setProblems(toProblems(error));
        },
      );
    };
    pollTotal();
    const timer = live ? setInterval(pollTotal, refreshMs) : undefined;
    return () => {
      clearInterval(timer);
      cache.controller.abort();
    };
  }, [engine, dir, run, step, live]);

  const loadLines = (indexes: readonly number[]) => {
    const { pages: cachedPages, loading, controller } = cacheRef.current;
    for (const page of new Set(indexes.map((index) => Math.floor(index / pageLines)))) {
      const isLoaded = (cachedPages.get(page)?.length ?? -1) >= Math.min(pageLines, total - page * pageLines);
      if (isLoaded || loading.has(page)) continue;
      loading.add(page);
      engine['runs.log']({ dir, run, step, from: page * pageLines, count: pageLines }, controller.signal).then(
        ({ lines }) => {
          loading.delete(page);
          cachedPages.delete(page);
          cachedPages.set(page, lines);
          const [oldest] = cachedPages.keys();
          if (cachedPages.size > maxPages && oldest !== undefined) cachedPages.delete(oldest);
          forceRender((n) => n + 1);
        },
        () => loading.delete(page),
      );
    }
  };
  const lineAt = (index: number): Line | undefined =>
    cacheRef.current.pages.get(Math.floor(index / pageLines))?.[index % pageLines];
  return { total, lineAt, loadLines, problems, readAll: (api, signal) => readAllPages(api, source, signal) };
}

async function* readAllPages(engine: Engine, source: LogSource, signal: AbortSignal) {
  for (let from = 0; ;) {
    const { total, lines } = await engine['runs.log']({ ...source, from, count: 5000 }, signal);
    yield { from, lines };
    from += lines.length;
    if (lines.length === 0 || from >= total) return;
  }
}
