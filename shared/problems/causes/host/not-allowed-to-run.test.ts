import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the program', () => {
  const log = [
    "containerd.service: Unable to locate executable '/usr/local/bin/containerd': Permission denied",
    'containerd.service: Failed at step EXEC spawning /usr/local/bin/containerd: Permission denied',
    'containerd.service: Main process exited, code=exited, status=203/EXEC',
  ].join('\n');
  expect(recognised(log)).toEqual(['not-allowed-to-run', '/usr/local/bin/containerd']);
  expect(recognised('Failed at step EXEC spawning /usr/local/bin/containerd: No such file or directory')).not.toContain(
    'not-allowed-to-run',
  );
});
