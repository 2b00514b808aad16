import { Button, Switch, TextInput } from '@mantine/core';
import { useVirtualizer } from '@tanstack/react-virtual';
import { useEffect, useRef, useState } from 'react';
import type { Problem } from '../../shared/problems/problem.ts';
import type { Engine } from '../api/engine.tsx';
import { useAction } from '../api/use-action.ts';
import { formatClockTime, formatCount } from '../locales/format.ts';
import { useLanguage, useMessages } from '../locales/language.tsx';
import { runPageMessages } from '../locales/run.ts';
import { commonMessages } from '../locales/shared.ts';
import { ProblemList } from './problem-card.tsx';
import { saveText } from './save-file.ts';

const lineHeight = 18;

interface Line {
  /** Absent if the text has its own time. */
  readonly at?: number;
  readonly line: string;
}

interface Page {
  readonly from: number;
  readonly lines: readonly Line[];
}

/** The lines of a log, which need not all be loaded. */
export interface LogLines {
  readonly total: number;
  readonly lineAt: (index: number) => Line | undefined;
  /** Called with the indexes of the visible lines, to load them. */
  readonly loadLines?: (indexes: readonly number[]) => void;
  readonly readAll: (engine: Engine, signal: AbortSignal) => AsyncIterable<Page> | Iterable<Page>;
  readonly problems: readonly Problem[];
}

/** A log with search, follow, copy and download. Only the lines in view are rendered. */
export function LogView({
  log: { total, lineAt, loadLines, readAll, problems },
  name,
  label,
  emptyText,
  live,
  causeLines,
}: {
  readonly log: LogLines;
  /** For the downloaded file. */
  readonly name: string;
  readonly label?: string;
  readonly emptyText: string;
  readonly live: boolean;
  /** The lines with known causes, the most likely first. They are highlighted, and a finished log starts at the first one. */
  readonly causeLines: readonly string[];
}) {
  const messages = useMessages(runPageMessages);
  const common = useMessages(commonMessages);
  const language = useLanguage();
  const scroller = useRef<HTMLDivElement>(null);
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
  useEffect(() => loadLines?.(virtualRows.map(({ index }) => index)));
  const currentMatch = searchResult?.matches[searchResult.position];
  // Lines wrap, so their positions change as they load and when the window is resized. A match stays in view until the user
  // scrolls away.
  const [scrolledAwayFrom, setScrolledAwayFrom] = useState<typeof searchResult>(undefined);
  const stopFollowingMatch = () => setScrolledAwayFrom(searchResult);
  const scrollTarget = following ? total - 1 : scrolledAwayFrom === searchResult ? -1 : (currentMatch ?? -1);
  const height = rows.getTotalSize();
  useEffect(() => {
    if (scrollTarget >= 0) rows.scrollToIndex(scrollTarget, { align: following ? 'end' : 'center' });
  }, [scrollTarget, height, following, rows]);

  const search = useAction(async (engine, signal, text: string) => {
    const matches: number[] = [];
    for await (const { from, lines } of readAll(engine, signal)) {
      lines.forEach(({ line }, index) => {
        if (line.toLowerCase().includes(text.toLowerCase())) matches.push(from + index);
      });
      setSearchResult({ matches: [...matches], isComplete: false, position: 0 });
      if (matches.length >= 10_000) break;
    }
    setSearchResult({ matches, isComplete: true, position: 0 });
    if (matches.length > 0) setFollowing(false);
  });
  const save = useAction(async (engine, signal, to: 'clipboard' | 'file') => {
    const texts: string[] = [];
    for await (const { lines } of readAll(engine, signal)) for (const { line } of lines) texts.push(line);
    if (to === 'file') saveText(`${name.replace(/[^\w.@-]/g, '_')}.log`, 'text/plain', `${texts.join('\n')}\n`);
    else await navigator.clipboard.writeText(texts.join('\n'));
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
  // a finished log opens at the line with the cause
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
        <Button size="compact-xs" variant="default" disabled={save.busy} onClick={() => save.run('clipboard')}>
          {common.copy}
        </Button>
        <Button size="compact-xs" variant="default" disabled={save.busy} onClick={() => save.run('file')}>
          {messages.download}
        </Button>
      </form>
      <ProblemList problems={[...problems, ...save.problems, ...search.problems]} />
      <div
        className="lines"
        ref={scroller}
        role="log"
        aria-label={label ?? messages.log}
        aria-live="off"
        tabIndex={0}
        onPointerDown={stopFollowingMatch}
        onKeyDown={stopFollowingMatch}
        onWheel={(event) => {
          stopFollowingMatch();
          if (event.deltaY < 0) setFollowing(false);
        }}
      >
        {total === 0 && <div className="blank">{emptyText}</div>}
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
                {line?.at !== undefined && <span className="quiet">{formatClockTime(line.at, language)} </span>}
                {line?.line ?? '…'}
              </div>
            );
          })}
        </div>
      </div>
    </div>
  );
}
