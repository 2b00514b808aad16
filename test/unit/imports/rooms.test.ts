import { expect, test } from 'vitest';
import { misplaced, roomOf, rooms } from '../../../build/rooms.js';
import { importGraph } from './import-graph.ts';

const graph = importGraph(new URL('../../../', import.meta.url).pathname, ['shared', 'electron', 'renderer']);

test('every file belongs to a listed directory, and every listed directory has files', () => {
  expect(new Set([...graph.keys()].map(roomOf))).toEqual(new Set(rooms));
});

test('no file imports from a later directory in the list', () => {
  expect([...graph].flatMap(([file, imports]) => imports.flatMap((imported) => misplaced(file, imported) ?? []))).toEqual([]);
});
