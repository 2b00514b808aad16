import { expect, test } from 'vitest';
import { misplaced, roomOf, rooms } from '../../../build/rooms.js';
import { importGraph } from './import-graph.ts';

const graph = importGraph(new URL('../../../', import.meta.url).pathname, ['shared', 'electron', 'renderer']);

test('every source file belongs to a layer, and no layer is empty', () => {
  expect(new Set([...graph.keys()].map(roomOf))).toEqual(new Set(rooms));
});

test('no file imports from a higher layer', () => {
  expect([...graph].flatMap(([file, imports]) => imports.flatMap((imported) => misplaced(file, imported) ?? []))).toEqual([]);
});
