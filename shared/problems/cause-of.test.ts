import { expect, test } from 'vitest';
import { problem } from './problem.ts';
import { causesOf } from './cause-of.ts';

const idsOf = (...of: Parameters<typeof causesOf>) => causesOf(...of).map(({ cause }) => cause.id);

test('a failed command is explained by its output or by its exit status', () => {
  const evidence = ['[kubelet-check] The kubelet is not healthy after 4m0.0s', 'running with swap on is not supported'];
  const failed = (status: number, printed: readonly string[]) =>
    problem('command.failed', { command: 'kubeadm join', status }, { evidence: printed });
  expect(idsOf(failed(1, evidence))).toEqual(['swap-on', 'kubelet-unhealthy']);
  expect(idsOf(failed(137, []))).toEqual(['killed']);
  expect(idsOf(failed(1, ['no idea']))).toEqual([]);
});

test('a problem that explains itself gets no further explanation', () => {
  const evidence = ['No space left on device'];
  expect(idsOf(problem('resource.disk-full', { resource: 'file /x' }, { evidence }))).toEqual([]);
});

test('the missing pod network is no cause while kubeadm runs', () => {
  const evidence = [
    '[api-check] The API server is not healthy after 4m0s',
    'Network plugin returns error: cni plugin not initialized',
  ];
  const failed = problem('command.failed', { command: '/opt/barque/bin/kubeadm init --config', status: 1 }, { evidence });
  expect(causesOf(failed).map(({ cause }) => cause.id)).toEqual(['control-plane-silent']);
});
