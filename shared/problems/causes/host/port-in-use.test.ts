import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the port, in the messages of all programs', () => {
  const log = [
    'error execution phase preflight: [preflight] Some fatal errors occurred:',
    '\t[ERROR Port-10250]: Port 10250 is in use',
  ].join('\n');
  expect(recognised(log)).toEqual(['port-in-use', '10250']);
  expect(recognised('listen tcp 0.0.0.0:2379: bind: address already in use')[0]).toBe('port-in-use');
  expect(recognised('listening for peers on http://0.0.0.0:2380')).not.toContain('port-in-use');
});
