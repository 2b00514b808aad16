import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised by the messages of runc and containerd', () => {
  const log = 'runc: symbol lookup error: runc: undefined symbol: seccomp_notify_respond';
  expect(recognised(log)).toEqual(['seccomp-old']);
  expect(
    recognised(
      'OCI runtime create failed: unable to retrieve OCI runtime error (open /run/containerd/io.containerd.runtime.v2.task/k8s.io/a72b/log.json: no such file or directory): runc did not terminate successfully: exit status 127: unknown',
    )[0],
  ).toBe('seccomp-old');
  expect(recognised('runc did not terminate successfully: exit status 1: unknown')).not.toContain('seccomp-old');
});
