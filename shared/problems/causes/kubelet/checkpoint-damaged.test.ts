import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it.each([
  [
    'panic: could not restore state from checkpoint: unexpected end of JSON input, please drain this node and delete pod allocation checkpoint file "/var/lib/kubelet/pod_status_manager_state" before restarting Kubelet',
    ['/var/lib/kubelet/pod_status_manager_state'],
  ],
  [
    'err="start cpu manager error: could not restore state from checkpoint: checkpoint is corrupted, please drain this node and delete the CPU manager checkpoint file \\"/data/kubelet/cpu_manager_state\\" before restarting Kubelet"',
    ['/data/kubelet/cpu_manager_state'],
  ],
])('names the file: %s', (line, named) => {
  expect(recognised(line)).toEqual(['checkpoint-damaged', ...named]);
});

it.each([
  'could not restore state from checkpoint: configured policy "none" differs from state checkpoint policy "static", please drain this node',
])('is not a changed policy: %s', (line) => {
  expect(recognised(line)).not.toContain('checkpoint-damaged');
});
