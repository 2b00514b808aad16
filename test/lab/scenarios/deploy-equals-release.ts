import assert from 'node:assert/strict';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { allButForwarding, down, onNode } from '../lab.ts';
import { program } from './barque.ts';
import { describeFiles, describeObjects, dumpFilesCommand } from './cluster-description.ts';
import { expectSuccess, prepareLab } from './deploy.ts';
import { changesBetween, type Footprint } from './footprint.ts';
import { type Kubectl, kubectlOutside } from './kubectl.ts';
import { buildRelease, findMissingCommit, releases } from './releases.ts';
import type { Scenario, Stage } from './stage.ts';
import { readConfiguration } from './upgrade/equals-new.ts';

const commit = process.env['BARQUE_LAB_RELEASE'] ?? releases.third;
const outputDirectory = join(import.meta.dirname, '../../../coverage/lab-deploy-equals-release');

/** What this version deploys differently on purpose. A pattern matches lines such as `m2: + /etc/kubernetes/admin.conf f 600 root:root`. */
const intendedDifferences: readonly { readonly pattern: RegExp; readonly reason: string }[] = [];

const comparedFiles = '/etc/kubernetes /var/lib/kubelet/*.yaml /var/lib/kubelet/*.env /var/lib/kubelet/pki';
/** Resources that controllers derive from the others, or that change all the time. */
const derivedResources = /^(events|leases|endpoints|endpointslices|replicasets|controllerrevisions)(\.|$)/;

export const deployEqualsRelease: Scenario = {
  name: 'deploy-equals-release',
  shows: `a new cluster has the same files, certificates, Nodes, system objects and RBAC as one that ${releases.third} deploys`,
  minutes: 20,
  expectedSeconds: 220,
  lacks: () => findMissingCommit(commit),
  run: async (stage) => {
    const before = await deployAndDescribe(stage, commit, await buildRelease(stage, commit));
    await down(stage.lab);
    const now = await deployAndDescribe(stage, 'this checkout', program);
    const differences = [...new Set(changesBetween(before, now))];
    const unintended = differences.filter((line) => !intendedDifferences.some(({ pattern }) => pattern.test(line)));
    for (const { pattern, reason } of intendedDifferences)
      stage.say(`        intended, ${differences.filter((line) => pattern.test(line)).length} lines: ${reason}`);
    // the message of a failed step is shortened
    for (const line of unintended) stage.progress(`        ${line}`);
    stage.say(`        compared with ${commit}: ${unintended.length} unintended differences`);
    await stage.step('the clusters are equal', () => {
      assert.ok(unintended.length === 0, `see above: - is only in the cluster of ${commit}, + only in the new one`);
      return Promise.resolve();
    });
  },
};

/** Also saves the description, so that a difference can be read in its context. */
async function deployAndDescribe(stage: Stage, name: string, file: string): Promise<Map<string, Footprint>> {
  const cluster = await prepareLab(stage, { as: 'root', without: allButForwarding });
  await stage.step(`deployed by ${name}`, () => expectSuccess(cluster.operator.run('apply', { program: file })));
  return await stage.step('describe the cluster', async () => {
    const kubectl = await kubectlOutside(stage, cluster.operator, cluster.version);
    // a missing file is one difference among others
    const description = await readConfiguration(stage, cluster, kubectl, String);
    const add = (where: string, part: string, lines: readonly string[]) =>
      description.set(where, new Map([...(description.get(where) ?? []), [part, lines]]));
    for (const node of cluster.nodes)
      add(node.name, 'files', describeFiles(await onNode(stage.lab, node.name, dumpFilesCommand(comparedFiles))));
    add('cluster', 'objects', await readObjects(kubectl));
    const lines = [...description].flatMap(([where, parts]) => [...parts.values()].flat().map((line) => `${where}: ${line}\n`));
    await mkdir(outputDirectory, { recursive: true });
    await writeFile(join(outputDirectory, file === program ? 'new.txt' : 'old.txt'), lines.join(''));
    return description;
  });
}

async function readObjects(kubectl: Kubectl): Promise<string[]> {
  const listable = (await kubectl(['api-resources', '--namespaced', '--verbs=list', '-o', 'name'])).trim().split('\n');
  const namespaced = listable.filter((name) => !derivedResources.test(name)).join(',');
  const queries = [
    ['nodes,clusterroles,clusterrolebindings'],
    [namespaced, '-n', 'kube-system'],
    [namespaced, '-n', 'kube-public'],
  ];
  return (await Promise.all(queries.map((query) => kubectl(['get', ...query, '-o', 'json'])))).flatMap(describeObjects);
}
