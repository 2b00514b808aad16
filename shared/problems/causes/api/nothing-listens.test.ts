import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the address and the port, and comes after all causes that may lead to it', () => {
  const log = 'error #0: dial tcp 10.10.8.87:2379: connect: connection refused';
  expect(recognised(log)).toEqual(['nothing-listens', '10.10.8.87', '2379']);
  expect(recognised('dial tcp 10.10.8.87:2379: connect: no route to host')).not.toContain('nothing-listens');
});
