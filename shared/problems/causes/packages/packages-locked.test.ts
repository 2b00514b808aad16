import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the process that holds the lock, if the message contains it', () => {
  const log = [
    'E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 2448 (unattended-upgr)',
    'E: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), is another process using it?',
  ].join('\n');
  expect(recognised(log)).toEqual(['packages-locked', 'unattended-upgr']);
  expect(recognised('Could not open /var/lib/dpkg/status')).not.toContain('packages-locked');
});
