import { expect, test } from 'vitest';
import { findIncompleteRollouts } from './rolled-out.ts';

test('a DaemonSet is rolled out once its controller has observed its generation and every node has an available pod of its latest version', () => {
  const lines = ['all 2 2 4 4 4', 'unseen 3 2 4 4 4', 'older 2 2 4 3 4', 'away 2 2 4 4 3', 'none-yet 1 1 4  ', 'nowhere 1 1 0  '];
  expect(findIncompleteRollouts(`${lines.join('\n')}\nwhat is this\n`)).toEqual(['unseen', 'older', 'away', 'none-yet']);
});
