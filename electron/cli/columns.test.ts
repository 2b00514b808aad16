import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { cut, padTo, widthOf } from './columns.ts';

describe('terminal columns', () => {
  test.each([
    ['', 0],
    ['etcd', 4],
    ['节点', 4],
    ['（Keepalived）', 14],
    ['가나', 4],
    ['𠀀', 2],
    ['🚢', 2],
    ['█░…', 3],
  ])('%j is %i columns wide', (text, columns) => {
    expect(widthOf(text)).toBe(columns);
  });

  const mixedWidthText = fc.string({ unit: fc.constantFrom('a', ' ', '节', '🚢', '𠀀', '-'), maxLength: 40 });

  test('truncates a text to the longest prefix that fits', () => {
    fc.assert(
      fc.property(mixedWidthText, fc.nat(60), (text, width) => {
        const truncated = cut(text, width);
        expect(text.startsWith(truncated)).toBe(true);
        expect(() => encodeURIComponent(truncated), 'half a character').not.toThrow();
        expect(widthOf(truncated)).toBeLessThanOrEqual(width);
        if (truncated !== text) expect(widthOf(truncated)).toBeGreaterThanOrEqual(width - 1);
      }),
    );
  });

  test('pads to the same width in every writing system', () => {
    fc.assert(
      fc.property(mixedWidthText, fc.nat(60), (text, width) => {
        expect(widthOf(padTo(text, width))).toBe(Math.max(width, widthOf(text)));
      }),
    );
  });
});
