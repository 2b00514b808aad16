import assert from 'node:assert/strict';
import { bundle, type LabNode, labSpec, virtualAddress } from '../../lab/lab.ts';
import { pack } from '../../lab/offline-files.ts';
import { applyAgain } from '../../lab/scenarios/deploy.ts';
import type { Stage } from '../../lab/scenarios/stage.ts';
import { ansibleFor } from '../ansible/ansible.ts';
import { byBarque, byScript, clock, endOf, readyAt, size, version } from '../deploy.ts';
import { onNewNodes, type Part, quickRuns, repeated } from './part.ts';

const deployments = <T>(stage: Stage, runs: number, work: (stage: Stage, nodes: readonly LabNode[]) => Promise<T>) =>
  repeated(runs, () => onNewNodes(stage, size.workers, (nodes) => work(stage, nodes)));

async function twiceByBarque(stage: Stage, nodes: readonly LabNode[]) {
  const run = await byBarque(stage, nodes);
  return { deploy: endOf(run), whole: run.whole, again: await repeated(quickRuns, () => applyAgain(stage, run.operator)) };
}

async function twiceByAnsible(stage: Stage, nodes: readonly LabNode[]) {
  const playbook = await ansibleFor(stage, nodes);
  const spec = labSpec(nodes, { as: 'root', kubernetes: version });
  const offline = await pack(stage, version, await bundle(stage.lab, version, stage.say, stage.signal), spec);
  const variables = { kube: version, vip: virtualAddress(1), offline, work: await stage.directory() };
  const from = clock();
  const [ready, first] = await Promise.all([readyAt(stage, stage.lab), playbook('deploy.yml', variables)]);
  const second = await playbook('deploy.yml', variables);
  assert.deepEqual(second.changed, []);
  return { deploy: Math.max(first.seconds, (ready - from) / 1000), again: second.seconds };
}

export const deploying: readonly Part[] = [
  {
    topic: 'deploy',
    tool: 'barque',
    needsLab: true,
    measure: async (stage, runs) => {
      const all = await deployments(stage, runs, twiceByBarque);
      return {
        deploy: all.map(({ deploy }) => deploy),
        'deploy-and-tests': all.map(({ whole }) => whole),
        again: all.flatMap(({ again }) => again),
      };
    },
  },
  {
    topic: 'deploy',
    tool: 'script',
    needsLab: true,
    measure: async (stage, runs) => ({ deploy: (await deployments(stage, runs, byScript)).map(endOf) }),
  },
  {
    topic: 'deploy',
    tool: 'ansible',
    needsLab: true,
    measure: async (stage, runs) => {
      const all = await deployments(stage, runs, twiceByAnsible);
      return { deploy: all.map(({ deploy }) => deploy), again: all.map(({ again }) => again) };
    },
  },
];
