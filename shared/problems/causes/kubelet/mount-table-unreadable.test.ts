import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it.each([['"Failed to start ContainerManager" err="system validation failed - wrong number of fields (expected 6, got 7)"', []]])(
  'is recognised by the number of fields: %s',
  (line, named) => {
    expect(recognised(line)).toEqual(['mount-table-unreadable', ...named]);
  },
);

it.each(['record on line 2: wrong number of fields'])('is not a line that only resembles it: %s', (line) => {
  expect(recognised(line)).not.toContain('mount-table-unreadable');
});
