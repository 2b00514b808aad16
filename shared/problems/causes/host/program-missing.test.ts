import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the file', () => {
  const log = 'etcd.service: Failed at step EXEC spawning /opt/barque/bin/etcd: No such file or directory';
  expect(recognised(log)).toEqual(['program-missing', '/opt/barque/bin/etcd']);
  expect(recognised('open /etc/etcd/x: No such file or directory')).not.toContain('program-missing');
});
