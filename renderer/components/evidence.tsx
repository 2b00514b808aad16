import { useEffect, useRef, useState } from 'react';
import { commonMessages } from '../locales/shared.ts';
import { useMessages } from '../locales/language.tsx';

/** The host output attached to a problem. Scrolled to the end if no line matches a known cause. */
export function Evidence({
  lines,
  causeLines,
}: {
  readonly lines: readonly string[];
  /** The lines with known causes, the most likely first. They are highlighted, and the view starts at the first one. */
  readonly causeLines: readonly string[];
}) {
  const messages = useMessages(commonMessages);
  const [open, setOpen] = useState(causeLines.length === 0);
  const outputRef = useRef<HTMLPreElement>(null);
  const firstCauseRef = useRef<HTMLElement>(null);
  useEffect(() => {
    if (outputRef.current === null || !open) return;
    outputRef.current.scrollTop =
      firstCauseRef.current === null
        ? outputRef.current.scrollHeight
        : firstCauseRef.current.offsetTop - outputRef.current.offsetTop;
  }, [open]);
  return (
    <details className="evidence" open={open} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{messages.evidence(lines.length)}</summary>
      <pre ref={outputRef} tabIndex={0}>
        {lines.map((line, index) => (
          <span key={index}>
            {causeLines.includes(line) ? <mark ref={line === causeLines[0] ? firstCauseRef : undefined}>{line}</mark> : line}
            {'\n'}
          </span>
        ))}
      </pre>
    </details>
  );
}
