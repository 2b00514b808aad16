import { describe, expect, test } from 'vitest';
import { findCycles, importGraph } from './import-graph.ts';

const top = new URL('../../../', import.meta.url).pathname;

describe('imports', () => {
  test('have no cycles between files, not even for types', () => {
    const graph = importGraph(top, ['shared', 'electron', 'renderer', 'build']);
    expect(graph.get('shared/problems/problem.ts')).toContain('shared/problems/define.ts');
    expect(findCycles(graph)).toEqual([]);
  });

  test('with cycles are detected', () => {
    const graph = new Map([
      ['a', ['b', 'd']],
      ['b', ['c']],
      ['c', ['a', 'd']],
      ['d', ['e']],
      ['e', []],
      ['f', ['g']],
      ['g', ['f']],
    ]);
    expect(findCycles(graph)).toEqual([
      ['a', 'b', 'c'],
      ['f', 'g'],
    ]);
  });
});
