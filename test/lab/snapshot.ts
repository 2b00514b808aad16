import { mkdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from './command.ts';
import { down, type Lab, off, secretsFile, upAgain } from './lab.ts';
import { deploy } from './scenarios/deploy.ts';
import { waitForHealthyStatus } from './scenarios/health/status.ts';
import { kubectlOutside } from './scenarios/kubectl.ts';
import { createOperator } from './scenarios/operator.ts';
import type { Stage } from './scenarios/stage.ts';
import type { EtcdTopology } from './scenarios/standard-cluster.ts';
import { until } from './scenarios/until.ts';
import type { Cluster } from './scenarios/verify-cluster.ts';
import type { Snapshot } from './sequence.ts';
import { files } from './settings.ts';
import { readState } from './state.ts';

/** Also removes the one that a killed run has left. */
export async function removeSnapshot(lab: Lab): Promise<void> {
  await run('rm', ['-rf', '--one-file-system', files.snapshot(lab)]);
}

const copy = (from: string, to: string, signal: AbortSignal): Promise<string> =>
  run('cp', ['--archive', '--reflink=auto', '--no-target-directory', from, to], { signal });

/** Deploys the standard cluster, cuts its power, and keeps its disks and its workspace. */
export async function takeSnapshot(deploying: Stage, etcd: EtcdTopology): Promise<Snapshot<Cluster>> {
  const { lab } = deploying;
  const [disks, operatorFiles] = [join(files.snapshot(lab), 'nodes'), join(files.snapshot(lab), 'operator')];
  const cluster = await deploy(deploying, { etcd });
  const state = await readState(lab);
  await deploying.step('take a snapshot', async () => {
    await removeSnapshot(lab);
    await mkdir(files.snapshot(lab));
    await Promise.all(cluster.nodes.map(({ name }) => off(lab, name)));
    await rename(files.nodes(lab), disks);
    await copy(cluster.operator.directory, operatorFiles, deploying.signal);
    await down(lab);
  });

  async function start(stage: Stage): Promise<Cluster> {
    const { step, signal } = stage;
    const directory = await stage.directory();
    const operator = createOperator(stage, {
      directory,
      workspace: cluster.operator.workspace.replace(cluster.operator.directory, directory),
      bundle: cluster.operator.bundle,
      secrets: await secretsFile(lab),
    });
    await step(`copy the snapshot: ${etcd} etcd`, async () => {
      await mkdir(files.nodes(lab));
      await Promise.all([
        copy(operatorFiles, directory, signal),
        ...state.nodes.map(({ name }) => copy(join(disks, name), files.node(lab, name), signal)),
      ]);
    });
    await step('it boots, and is healthy', async () => {
      const bootedAt = Date.now();
      await upAgain(lab, state, signal);
      await waitForRestartedPods(stage, { ...cluster, operator }, bootedAt);
      await waitForHealthyStatus(stage, operator);
    });
    return { ...cluster, operator };
  }
  return { start, remove: () => removeSnapshot(lab) };
}

/** After a power cut, the API first reports the pods as they were before it. */
async function waitForRestartedPods(stage: Stage, { operator, version }: Cluster, bootedAt: number): Promise<void> {
  const kubectl = await kubectlOutside(stage, operator, version);
  const template = String.raw`{range .items[*].status.containerStatuses[*]}{.ready} {.state.running.startedAt}{"\n"}{end}`;
  const haveRestarted = async (): Promise<true | undefined> => {
    const lines = await kubectl(['get', 'pods', '--all-namespaces', '-o', `jsonpath=${template}`]);
    const containers = lines
      .trim()
      .split('\n')
      .map((line) => line.split(' '));
    return containers.every(([ready, since = '']) => ready === 'true' && Date.parse(since) >= bootedAt) || undefined;
  };
  await until('every container runs again', 180, haveRestarted, stage.signal);
}
