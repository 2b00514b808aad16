import fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseContainerLog, parseRunningStaticPods, parseFileSizes } from './inspection.ts';
import { findWorkloadPods, parseSystemWorkloads } from './workloads.ts';

const pod = (name: string, { deleted = '', phase = 'Running', trueConditions = 'Ready', waitReasons = ' ' } = {}) =>
  ['Pod', 'kube-system', name, deleted, '', 'm1', phase, trueConditions, waitReasons, '', '', ''].join('\t');

it('lists a Deployment’s pods, except terminating or failed ones and those with a similar name', () => {
  const workloads = parseSystemWorkloads(
    [
      pod('coredns-5d78c9869d-aaaaa'),
      pod('coredns-5d78c9869d-bbbbb', {
        trueConditions: 'PodScheduled ContainersReady',
        waitReasons: 'PodInitializing ErrImageNeverPull',
      }),
      pod('coredns-5d78c9869d-ccccc', { deleted: '2027-01-01T00:00:00Z' }),
      pod('coredns-5d78c9869d-ddddd', { phase: 'Failed' }),
      pod('coredns-autoscaler-5d78c9869d-eeeee'),
      ['Deployment', 'kube-system', 'coredns', '', '0', '', '', '', ' ', '', '', ''].join('\t'),
    ].join('\n'),
  );
  expect(findWorkloadPods(workloads, 'deployment/coredns').map(({ isReady, reason }) => [isReady, reason])).toEqual([
    [true, ''],
    [false, 'ErrImageNeverPull'],
  ]);
  expect([...workloads.objects]).toEqual([['deployment/coredns', 0]]);
});

it("does not mistake a workload's container for a static pod of the same name", () => {
  const container = (id: string, name: string, sandbox: string) =>
    [`container-name":"${name}"`, `sandbox-name":"${sandbox}"`].map(
      (end) => `/k8s.io/${id.repeat(64)}/config.json:"io.kubernetes.cri.${end}`,
    );
  const answer = [...container('a', 'etcd', 'etcd-m1'), ...container('b', 'haproxy', 'shop-haproxy-0')].join('\n');
  expect([...parseRunningStaticPods(answer, 'm1')]).toEqual(['etcd']);
});

it("orders the logs of a container's restarts by time", () => {
  const answer = [
    '2027-01-01T10:00:09.5Z stderr F walpb: crc mismatch',
    '2027-01-01T10:00:01.123456789Z stderr F ready to serve',
  ];
  expect(parseContainerLog(answer.join('\n'))).toBe('ready to serve\nwalpb: crc mismatch');
  expect(parseContainerLog('b\na')).toBe('b\na');
});

it('strips control characters from arbitrary kubectl output', () => {
  const cell = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.constantFrom('Pod', 'Node', 'DaemonSet', 'm1', 'Ready', '', '\u001b[2J'),
  );
  const line = fc.array(cell, { minLength: 11, maxLength: 13 }).map((cells) => cells.join('\t'));
  fc.assert(
    fc.property(fc.array(line, { maxLength: 3 }), (lines) => {
      const answer = lines.join('\n');
      const { pods, nodes } = parseSystemWorkloads(answer);
      const texts = [
        ...pods.flatMap(({ name, node, reason }) => [name, node, reason]),
        ...[...nodes.values()].map(({ message }) => message),
      ];
      expect(texts.join('')).not.toMatch(/\p{Cc}/u);
      expect([...parseFileSizes(answer).values()].every(Number.isSafeInteger)).toBe(true);
    }),
    { seed: 55, numRuns: 300 },
  );
});
