import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { makePracticeBundle } from '../../../electron/engine/simulator/practice-bundle.ts';
import { type Practice, startPractice } from '../../../electron/engine/simulator/practice.fixture.ts';
import type { Transport } from '../../../electron/engine/ssh/transport.ts';
import { saveRecord } from '../../../electron/engine/workspace/record.ts';
import { yaml } from '../../../shared/model/text/yaml.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import type { NodeSpec } from '../../../shared/spec/cluster-spec.ts';
import { type Barque, type BarqueOptions, describeExit } from '../../lab/scenarios/barque.ts';
import { commandLine } from '../command-line.ts';
import { NewClusters } from '../new-cluster.ts';
import { simulatedHosts } from '../simulated-site.ts';
import type { PairSite } from '../site.ts';
import { hasEtcdHosts, type Topology } from './cases.ts';
import { connection } from './memory-connection.ts';
import { checkpointTime, noteProgress, runInVirtualTime } from './virtual-time.ts';
import { createWorkspace } from '../../../electron/engine/workspace/workspace.ts';

export interface SimulatedPairSite extends PairSite {
  /** @returns a function that takes hosts, workspaces and clocks back to this moment */
  readonly checkpoint: () => () => void;
}

type Entry = readonly [path: string, mode: number, content: Buffer | undefined];

function readTree(path: string): Entry[] {
  const found = statSync(path);
  const mode = found.mode & 0o777;
  if (!found.isDirectory()) return [[path, mode, readFileSync(path)]];
  return [[path, mode, undefined], ...readdirSync(path).flatMap((name) => readTree(join(path, name)))];
}

/** @returns a function that gives a directory its present content again, without locks: their process would be dead */
function keepDirectory(directory: string): () => void {
  const entries = readTree(directory).filter(([path]) => !/(\/lease\.json|\.lock)$/.test(path));
  return () => {
    rmSync(directory, { recursive: true });
    for (const [path, mode, content] of entries)
      if (content) writeFileSync(path, content, { mode });
      else mkdirSync(path, { mode });
  };
}

/** A kill breaks the command's connections, and undoes what it writes into the workspace from then on. */
function startKillable(
  practice: Practice,
  workspace: string,
  argv: readonly string[],
  options: Pick<BarqueOptions, 'onEvent'>,
): Barque {
  const transports: Transport[] = [];
  let undoWrites: (() => void) | undefined;
  const refuseIfKilled = (host: string): void => {
    if (undoWrites) throw new ProblemError(problem('ssh.unreachable', { address: host, port: 22, reason: 'timeout' }, { host }));
  };
  connection.transport = (host) => {
    refuseIfKilled(host);
    // an adopted cluster's host is named by its address until it has been reached
    const transport = practice.hosts.transport(practice.hosts.all.find(({ nodeAddress }) => nodeAddress === host)?.name ?? host);
    transports.push(transport);
    return { ...transport, startRoot: async (...args) => (refuseIfKilled(host), transport.startRoot(...args)) };
  };
  const onEvent = (event: RunEvent): void => {
    if (event.type !== 'step-waiting') noteProgress();
    options.onEvent?.(event);
  };
  noteProgress();
  const command = commandLine(argv, { onEvent, hangTimeoutMs: 3 * 3_600_000 });
  return {
    kill: () => {
      undoWrites ??= keepDirectory(workspace);
      for (const transport of transports) void transport.close();
      command.kill();
    },
    ended: command.ended.then(async (ended) => {
      // requests are named by the second in which they are made
      await sleep(2000);
      if (!undoWrites) return ended;
      undoWrites();
      const notes = ended.notes.filter((line) => !line.startsWith('Completed steps are kept'));
      return { ...ended, status: null, notes, problems: ended.problems.filter(({ code }) => code === 'restore.way-back') };
    }),
  };
}

/** Deploys or adopts a cluster on simulated hosts. Call everything on it through `runInVirtualTime`. */
export async function deploySimulatedSite(topology: Topology, say: PairSite['say']): Promise<SimulatedPairSite> {
  const threeMasters = ['master-1', 'master-2', 'master-3'] as const;
  const masters = topology === 'etcd-hosts' ? (['master-1', 'master-2'] as const) : threeMasters;
  const etcdHosts = hasEtcdHosts(topology) ? (['worker-3', 'worker-4', 'worker-5'] as const) : undefined;
  const size = [masters.length, 2 + (etcdHosts?.length ?? 0)] as const;
  const practice = await startPractice(...size, 1000, 'memory');
  const newClusters = await NewClusters.start(...size);
  // these hosts are never loaded again, so the timer that saves them can go
  checkpointTime()();
  const { folder, hosts } = practice;
  const isEtcdHost = ({ name }: NodeSpec) => etcdHosts?.some((host) => host === name) === true;
  const nodes = practice.spec.nodes.map((node): NodeSpec => (isEtcdHost(node) ? { ...node, roles: ['etcd'] } : node));
  const spec = { ...practice.spec, nodes };
  const [next, secrets, workspaces] = [join(folder, 'next'), join(folder, 'secrets'), join(folder, 'workspaces')];
  const [workspace, spare] = [join(workspaces, 'first'), 'worker-2'];
  await makePracticeBundle(next, '1.35.12');
  writeFileSync(secrets, JSON.stringify({ [hosts.credentials.secret]: hosts.credentials.password }), { mode: 0o600 });
  mkdirSync(workspaces);
  const first = hosts.all.slice(0, 1).map(({ name, address, port }) => ({ name, address, port, addresses: [], roles: [] }));
  const enter = (dir: string) => saveRecord(dir, { access: spec.access, hosts: first });
  const specWithout = (isLeftOut: (node: NodeSpec) => boolean): string =>
    yaml({
      ...spec,
      etcd: { ...spec.etcd, topology: topology === 'stacked' ? topology : 'external' },
      nodes: nodes.filter((node) => node.name !== spare && !isLeftOut(node)),
    });
  if (topology === 'adopted') {
    // old enough for a renewal and a CA extension to have work
    await hosts.installForeignCluster(300, 1000);
    await enter((await createWorkspace(workspace, spec.name, { adopted: true })).dir);
  } else {
    await practice.workspace.saveSpec(specWithout((node) => topology === 'etcd-moving' && isEtcdHost(node)));
    renameSync(practice.workspace.dir, workspace);
  }
  const site: SimulatedPairSite = {
    ...simulatedHosts(practice),
    masters,
    members: etcdHosts ?? threeMasters,
    worker: 'worker-1',
    spare,
    workspace,
    say,
    ...(topology === 'adopted' && { adopted: { spec, enter } }),
    bundles: { deployed: hosts.bundle, next },
    barque: (dir, args, options = {}) =>
      startKillable(
        practice,
        dir,
        [...args, '-w', dir, '--secrets', secrets, '--yes', ...(options.withoutJson ? [] : ['--json'])],
        options,
      ),
    run: async (host, argv) => {
      const result = await practice.run(host, ...argv).catch(() => undefined);
      return result?.status === 0 ? result.output : undefined;
    },
    compareWithNew: (...args) => newClusters.compare(practice, ...args),
    describeHost: (host) => {
      const row = spec.nodes.find(({ name }) => name === host) ?? assert.fail(host);
      return Promise.resolve({ ...row, nodeAddress: hosts.all.find(({ name }) => name === host)?.nodeAddress });
    },
    settle: () => sleep(90_000),
    checkpoint: () => {
      const parts = [hosts.checkpoint(), keepDirectory(workspaces), checkpointTime()];
      return () => parts.forEach((rewind) => rewind());
    },
  };
  const expectSuccess = async (...args: readonly string[]): Promise<void> => {
    const ended = await runInVirtualTime(site.barque(workspace, args).ended);
    assert.equal(ended.status, 0, describeExit(ended));
  };
  await expectSuccess(...(site.adopted ? ['adopt', '--no-passphrase'] : ['apply', '-b', hosts.bundle]));
  if (topology === 'etcd-moving') {
    const path = join(folder, 'with-etcd-hosts.yaml');
    writeFileSync(
      path,
      specWithout(() => false),
    );
    await expectSuccess('apply', '-b', hosts.bundle, '-f', path);
  }
  return site;
}
