import { expect, test } from 'vitest';
import type { StepDraft } from '../../plan/step-draft.ts';
import { orderRestore } from './order.ts';

const on = (title: string, ...hosts: string[]): StepDraft[] =>
  hosts.map((name) => ({ phase: 'etcd', kind: { title, label: { en: title, zh: title } }, node: { name }, resources: [] }));

test('a stage waits for the one before on all hosts, also across stages without steps', () => {
  const steps = orderRestore({
    restartKubelets: on('kubelet', 'w1'),
    stop: on('stop', 'm1', 'm2'),
    recover: [],
    replaceData: on('replace', 'm2'),
    startEtcd: on('start', 'm1', 'm2'),
  });
  expect(steps.map(({ kind, node, needs = [] }) => `${kind.title}/${node.name}: ${needs.join()}`)).toEqual([
    'kubelet/w1: start/m1,start/m2',
    'stop/m1: ',
    'stop/m2: ',
    'replace/m2: stop/m1,stop/m2',
    'start/m1: replace/m2',
    'start/m2: replace/m2',
  ]);
});
