import type { TextBlockResource } from '../../../shared/plan/resources/text-block.ts';
import { put } from '../node/verbs.ts';
import { readBlockLines, withBlock } from './block-text.ts';
import { classifyOwnership, sha256 } from './documents.ts';
import type { BatchedHandler } from './kind.ts';
import { lineDiff, readDisplayText } from './line-diff.ts';
import { observedPath } from './path-state.ts';

/** Latin-1 keeps every byte of a file in any encoding. The block itself is ASCII. */
const decode = (content: Buffer | undefined): string => content?.toString('latin1') ?? '';

/** Manages a block of lines between markers in a file that others also write, such as /etc/hosts. */
export const textBlock: BatchedHandler<TextBlockResource> = {
  // what to read from the host before comparing: the file's attributes and its content
  probes: ({ path }) => ({ paths: [path], files: [path] }),
  differences: (resource, { observed }) => {
    const found = readBlockLines(decode(observed.files.get(resource.path)), resource.block);
    if (found === undefined && resource.lines.length === 0) return [];
    if (found === undefined) return [{ aspect: 'block', found: 'missing', wanted: `${resource.lines.length} lines` }];
    const differing =
      resource.lines.filter((line) => !found.includes(line)).length || Math.abs(found.length - resource.lines.length);
    if (resource.lines.length === 0) return [{ aspect: 'block', found: `${found.length} lines`, wanted: 'missing' }];
    if (found.join('\n') === resource.lines.join('\n')) return [];
    return [{ aspect: 'block', found: `${found.length} lines, ${differing} differ`, wanted: `${resource.lines.length} lines` }];
  },
  changes: (resource, current) => {
    const state = observedPath(current, resource.path);
    const before = current.observed.files.get(resource.path);
    const after = Buffer.from(withBlock(decode(before), resource.block, resource.lines), 'latin1');
    const mode = state.type === 'file' ? state.mode : 0o644;
    // writes the file only if it still has the content that was read
    return [put(resource.path, mode, after, classifyOwnership(resource.path), before && sha256(before))];
  },
  diff: async ({ path, block: blockName, lines }, context) =>
    lineDiff((readBlockLines(await readDisplayText(path, context), blockName) ?? []).join('\n'), lines.join('\n')),
};
