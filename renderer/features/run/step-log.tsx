import { Button, Switch, TextInput } from '@mantine/core';
import { useVirtualizer } from '@tanstack/react-virtual';
import { useEffect, useRef, useState } from 'react';
import type { Output } from '../../../shared/contract/engine-api.ts';
import { useEngine, type Engine } from '../../api/engine.tsx';
import { toProblems } from '../../api/to-problems.ts';
import { useAction } from '../../api/use-action.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { runPageMessages } from '../../locales/run.ts';
import { formatClockTime, formatCount } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import type { Problem } from '../../../shared/problems/problem.ts';

type Line = Output<'runs.log'>['lines'][number];
const pageLines = 500;
/** The maximum number of log pages in the cache. */
const maxPages = 40;
const refreshMs = 700;
const lineHeight = 18;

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
  const messages = useMessages(runPageMessages);
  const common = useMessages(commonMessages);
  const language = useLanguage();
  const scroller = useRef<HTMLDivElement>(null);
  const { total, lineAt, loadLines, problems } = useLog(source, live);
  const [following, setFollowing] = useState(true);
  const [query, setQuery] = useState('');
  const [searchResult, setSearchResult] = useState<
    { readonly matches: readonly number[]; readonly isComplete: boolean; readonly position: number } | undefined
  >(undefined);
  const rows = useVirtualizer({
    count: total,
    getScrollElement: () => scroller.current,
    estimateSize: () => lineHeight,
    overscan: 20,
  });
  const virtualRows = rows.getVirtualItems();
  useEffect(() => loadLines(virtualRows.map(({ index }) => index)));
  const currentMatch = searchResult?.matches[searchResult.position];
  // Lines wrap, so their positions change as they load and when the window is resized. A match stays in view until the user
  // scrolls away.
  const [scrolledAwayFrom, setScrolledAwayFrom] = useState<typeof searchResult>(undefined);
  const releaseMatch = () => setScrolledAwayFrom(searchResult);
  const scrollTarget = following ? total - 1 : scrolledAwayFrom === searchResult ? -1 : (currentMatch ?? -1);
  const height = rows.getTotalSize();
  useEffect(() => {
    if (scrollTarget >= 0) rows.scrollToIndex(scrollTarget, { align: following ? 'end' : 'center' });
  }, [scrollTarget, height, following, rows]);

  const search = useAction(async (engine, signal, text: string) => {
    const matches: number[] = [];
    for await (const { from, lines } of readAllPages(engine, source, signal)) {
      lines.forEach(({ line }, index) => {
        if (line.toLowerCase().includes(text.toLowerCase())) matches.push(from + index);
      });
      setSearchResult({ matches: [...matches], isComplete: false, position: 0 });
      if (matches.length >= 10_000) break;
    }
    setSearchResult({ matches, isComplete: true, position: 0 });
    if (matches.length > 0) setFollowing(false);
  });
  const copy = useAction(async (engine, signal) => {
    const texts: string[] = [];
    for await (const { lines } of readAllPages(engine, source, signal)) texts.push(...lines.map(({ line }) => line));
    await navigator.clipboard.writeText(texts.join('\n'));
  });
  const goToNextMatch = () => {
    if (searchResult === undefined || searchResult.matches.length === 0) return;
    const position = (searchResult.position + 1) % searchResult.matches.length;
    setSearchResult({ ...searchResult, position });
    setFollowing(false);
  };
  const [cause] = causeLines;
  const goToCause = () => {
    if (cause === undefined) return;
    setQuery(cause);
    search.run(cause);
  };
  // a failed step's log opens at the line with the cause
  useEffect(() => {
    if (!live) goToCause();
  }, []);

  return (
    <div className="log">
      <form
        className="tools"
        onSubmit={(event) => {
          event.preventDefault();
          if (query === '') setSearchResult(undefined);
          else if (searchResult === undefined) search.run(query);
          else goToNextMatch();
        }}
      >
        <TextInput
          size="xs"
          aria-label={messages.search}
          placeholder={messages.search}
          value={query}
          onChange={(event) => {
            setQuery(event.currentTarget.value);
            setSearchResult(undefined);
          }}
        />
        {searchResult !== undefined && (
          <span className="quiet number">{messages.matches(searchResult.matches.length, searchResult.isComplete)}</span>
        )}
        {searchResult !== undefined && searchResult.matches.length > 1 && (
          <Button size="compact-xs" variant="default" onClick={goToNextMatch}>
            {messages.nextMatch}
          </Button>
        )}
        {cause !== undefined && (
          <Button size="compact-xs" variant="default" loading={search.busy} onClick={goToCause}>
            {messages.toCause}
          </Button>
        )}
        <span className="quiet number end">{messages.lines(formatCount(total, language))}</span>
        <Switch
          size="xs"
          label={messages.follow}
          checked={following}
          onChange={(event) => setFollowing(event.currentTarget.checked)}
        />
        <Button size="compact-xs" variant="default" loading={copy.busy} onClick={() => copy.run()}>
          {common.copy}
        </Button>
      </form>
      <ProblemList problems={[...problems, ...copy.problems, ...search.problems]} />
      <div
        className="lines"
        ref={scroller}
        role="log"
        aria-label={messages.log}
        aria-live="off"
        tabIndex={0}
        onPointerDown={releaseMatch}
        onKeyDown={releaseMatch}
        onWheel={(event) => {
          releaseMatch();
          if (event.deltaY < 0) setFollowing(false);
        }}
      >
        {total === 0 && <div className="blank">{messages.logEmpty}</div>}
        <div style={{ height, position: 'relative' }}>
          {virtualRows.map(({ index, start }) => {
            const line = lineAt(index);
            // `telling` is the CSS class of a line with a known cause
            const classNames = [
              index === currentMatch && 'current',
              line !== undefined && causeLines.includes(line.line) && 'telling',
            ];
            return (
              <div
                key={index}
                ref={rows.measureElement}
                data-index={index}
                className={['line', ...classNames].filter(Boolean).join(' ')}
                style={{ transform: `translateY(${start}px)` }}
              >
                <span className="quiet">{line === undefined ? '' : formatClockTime(line.at, language)}</span> {line?.line ?? '…'}
              </div>
            );
          })}
        </div>
      </div>
    </div>
  );
}

/** Loads a step's log in pages; polls the number of lines while the step runs. */
function useLog(source: LogSource, live: boolean) {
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
  return { total, lineAt, loadLines, problems };
}

async function* readAllPages(engine: Engine, source: LogSource, signal: AbortSignal) {
  for (let from = 0; ;) {
    const { total, lines } = await engine['runs.log']({ ...source, from, count: 5000 }, signal);
    yield { from, lines };
    from += lines.length;
    if (lines.length === 0 || from >= total) return;
  }
}
