const markerLines = (name: string) => ({
  begin: `# BEGIN ${name} (kept by Barque; changes here are lost)`,
  end: `# END ${name}`,
});

/** Finds a managed block in a text, including its marker lines. */
function findBlock(text: string, name: string): { from: number; to: number } | undefined {
  const { begin, end } = markerLines(name);
  const findLine = (marker: string, after: number): number => {
    for (let at = text.indexOf(marker, after); at >= 0; at = text.indexOf(marker, at + 1)) {
      const next = text[at + marker.length];
      if ((at === 0 || text[at - 1] === '\n') && (next === undefined || next === '\n')) return at;
    }
    return -1;
  };
  const from = findLine(begin, 0);
  if (from < 0) return undefined;
  const endMarkerAt = findLine(end, from);
  // the end marker was deleted, so only the begin marker is certainly ours
  if (endMarkerAt < 0) return { from, to: Math.min(from + begin.length + 1, text.length) };
  return { from, to: Math.min(endMarkerAt + end.length + 1, text.length) };
}

/** The lines of a block; undefined if the text has no complete one. */
export function readBlockLines(text: string, name: string): readonly string[] | undefined {
  const range = findBlock(text, name);
  if (!range) return undefined;
  const lines = text.slice(range.from, range.to).replace(/\n$/, '').split('\n');
  return lines.at(-1) === markerLines(name).end ? lines.slice(1, -1) : undefined;
}

/**
 * Puts a block into a text: at its position, or at the end. Without lines, the block is removed. The rest of the text stays
 * unchanged, except for a newline at its end.
 */
export function withBlock(text: string, name: string, lines: readonly string[]): string {
  const { begin, end } = markerLines(name);
  const block = lines.length === 0 ? '' : `${[begin, ...lines, end].join('\n')}\n`;
  const range = findBlock(text, name);
  if (range) return text.slice(0, range.from) + block + text.slice(range.to);
  if (block === '') return text;
  return text + (text === '' || text.endsWith('\n') ? '' : '\n') + block;
}
