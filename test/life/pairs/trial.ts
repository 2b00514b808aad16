import assert from 'node:assert/strict';
import { cp, readFile, rm, writeFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { memoized } from '../../../electron/engine/util/memoized.ts';
import { parseSpecOrThrow } from '../../../electron/engine/workspace/spec-text.ts';
import { kubectl } from '../../../shared/model/host-layout.ts';
import { layout } from '../../../shared/model/layout.ts';
import { yaml } from '../../../shared/model/text/yaml.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { type BarqueResult, describeExit } from '../../lab/scenarios/barque.ts';
import type { PairSite } from '../site.ts';
import { type Copy, finished, marksMoment, type Stop, trackSteps } from './cases.ts';

export type Args = readonly string[];

/** What the operator knows, and what Barque has promised. It is plain data, so that a case can continue from a copy of it. */
export interface Memory {
  /** The workspace in use. */
  copy: Copy;
  /** The hosts that are off: for a while, because a restore has left them out, or for good. */
  off: Readonly<Record<string, 'returns' | 'excluded' | 'dead'>>;
  /** The command for new addresses that hosts already have. */
  move: Args | undefined;
  /** The commands that have started and not succeeded, oldest first. */
  begun: readonly { readonly args: Args; readonly copy: Copy }[];
  /** A command that Barque has asked to repeat. */
  owed: Args | undefined;
  /** The workspace whose confirmation has named the loss of the whole cluster. */
  deletedBy: Copy | undefined;
  deployedVersion: string;
  /** A backup in both workspaces, and the writes that it has. */
  backup: string;
  backedUp: readonly string[];
  /** The acknowledged writes whose loss no confirmation has named. */
  writes: readonly string[];
  writeCount: number;
  /** A kubeconfig from the beginning, and what the confirmations have said of it. */
  oldKubeconfig: string;
  oldCredentials: 'work' | 'may fail' | 'must fail';
  reinstalled: readonly string[];
}

export const emptyMemory: Memory = {
  copy: 'same',
  off: {},
  move: undefined,
  begun: [],
  owed: undefined,
  deletedBy: undefined,
  deployedVersion: '',
  backup: '',
  backedUp: [],
  writes: [],
  writeCount: 0,
  oldKubeconfig: '',
  oldCredentials: 'work',
  reinstalled: [],
};

/** The losses that confirmations name. */
const losses = {
  sinceBackup: /^Lost: .*since (the|this) backup/m,
  cluster: /^Lost: The whole cluster/m,
  oldKubeconfigs: /^Lost: .*kubeconfigs from before the rotation/im,
  oldKeys: /^Lost: The old keys/m,
  newKeys: /^Lost: The new keys/m,
};

/** The phases in which a master without a member may lose power. In the others it mostly runs kubectl, and a member is lost. */
const masterPhases = ['etcd', 'endpoint', 'control-plane', 'certificates', 'maintenance'];

export const listControlPlane = ({ masters, members }: PairSite): string[] => [...new Set([...masters, ...members])];

const parseSpec = memoized(parseSpecOrThrow);

export const hasStarted = ({ events }: BarqueResult): boolean => events.some(({ type }) => type === 'run-started');
export const listCodes = ({ problems }: Pick<BarqueResult, 'problems'>): string[] => [
  ...new Set(problems.map(({ code }) => code)),
];
export const formatArgs = (args: Args): string => args.map((word) => word.replace(/^\/.*\//, '')).join(' ');

/** An operator with two copies of a workspace, and a client that writes after each command. */
export class Trial {
  constructor(
    readonly site: PairSite,
    public memory: Memory = { ...emptyMemory },
  ) {}

  get workspace(): string {
    return this.memory.copy === 'same' ? this.site.workspace : `${this.site.workspace}-copy`;
  }

  /** Starts a pair on a healthy cluster: writes, backs up, writes again, and copies the workspace. */
  async begin(): Promise<void> {
    const { site } = this;
    const { deployedVersion, writes, writeCount, reinstalled } = this.memory;
    const source = this.workspace;
    this.memory = { ...emptyMemory, deployedVersion, writes, writeCount, reinstalled };
    if (source !== site.workspace) await replaceDirectory(source, site.workspace);
    const { memory } = this;
    memory.deployedVersion ||= (await this.spec()).kubernetes.version;
    assert.ok(await this.write(), 'the cluster takes no writes');
    memory.backedUp = memory.writes;
    await this.expectSuccess(['backup']);
    memory.backup = (await readdir(join(site.workspace, 'backups'))).sort().at(-1) ?? assert.fail('no backup');
    memory.oldKubeconfig = (await site.readFile(site.masters[0], layout.adminConf)) ?? assert.fail('no admin.conf');
    await replaceDirectory(site.workspace, `${site.workspace}-copy`);
  }

  async spec(): Promise<ClusterSpec> {
    return this.site.adopted?.spec ?? parseSpec(await readFile(join(this.workspace, 'cluster.yaml'), 'utf8'));
  }

  /** The bundle of the version in the workspace's spec. */
  async bundle(): Promise<string> {
    const { bundles } = this.site;
    return (await this.spec()).kubernetes.version === this.memory.deployedVersion ? bundles.deployed : bundles.next;
  }

  /** Writes a file for a command. @returns its path */
  async writeInput(name: string, text: string): Promise<string> {
    const path = `${this.site.workspace}-${this.memory.writeCount}-${name}`;
    await writeFile(path, text);
    return path;
  }

  /** The command that applies a changed spec. */
  async apply(change: (spec: ClusterSpec) => ClusterSpec): Promise<Args> {
    return ['apply', '-b', await this.bundle(), '-f', await this.writeInput('spec.yaml', yaml(change(await this.spec())))];
  }

  async addNode(...hosts: readonly string[]): Promise<Args> {
    const rows = await Promise.all(hosts.map(this.site.describeHost));
    return this.apply((spec) => ({ ...spec, nodes: [...spec.nodes.filter(({ name }) => !hosts.includes(name)), ...rows] }));
  }

  /** Puts a new host in the place of one. @returns the command that replaces its node */
  async replace(host: string): Promise<Args> {
    await this.reinstall(host);
    return ['node', 'replace', host, '-b', await this.bundle()];
  }

  async reinstall(host: string): Promise<void> {
    const { site, memory } = this;
    site.say(`  ${host} gets an empty disk`);
    await site.reinstall(host);
    memory.off = Object.fromEntries(Object.entries(memory.off).filter(([name]) => name !== host));
    memory.reinstalled = [...memory.reinstalled, host];
    await site.settle();
  }

  loseHost(host: string, why: Memory['off'][string]): Promise<void> {
    this.site.say(`  ${host} loses power`);
    this.memory.off = { ...this.memory.off, [host]: why };
    return this.site.powerOff(host);
  }

  kubectl(master: string, ...args: Args): Promise<string | undefined> {
    return this.site.run(master, kubectl(this.site.adopted ? { ...layout, kubectl: 'kubectl' } : layout, ...args));
  }

  /** Writes a Secret through the endpoint. @returns whether that was acknowledged */
  async write(): Promise<boolean> {
    const { site, memory } = this;
    const [name, path] = [`write-${++memory.writeCount}`, '/run/write.json'];
    const secret = JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace: 'default' } });
    for (const master of site.masters.filter((host) => !(host in memory.off))) {
      await site.writeFile(master, path, secret);
      if ((await this.kubectl(master, 'apply', '-f', path)) === undefined) continue;
      memory.writes = [...memory.writes, name];
      return true;
    }
    return false;
  }

  async expectSuccess(args: Args): Promise<void> {
    const ended = await this.run(args);
    assert.equal(ended.status, 0, `barque ${formatArgs(args)}: ${describeExit(ended)}`);
  }

  /** Runs a command, and confirms whatever it asks. */
  async run(args: Args, stop: Stop = finished): Promise<BarqueResult> {
    const { site, memory } = this;
    site.say(`barque ${formatArgs(args)}${memory.copy === 'copy' ? ' (in the copy)' : ''}`);
    const track = trackSteps();
    let stopping: Promise<void> | undefined;
    const onEvent = (event: RunEvent): void => {
      const step = track(event);
      if (stopping || !step || step.title !== stop.at?.title || step.nth !== stop.at.nth || !marksMoment(event)) return;
      site.say(`  stopped at ${step.id}`);
      if (stop.by === 'kill') barque.kill();
      const candidates = masterPhases.includes(step.phase) ? listControlPlane(site) : site.members;
      const victim = candidates.find((host) => host === step.host) ?? site.members[0];
      stopping = stop.by === 'lose' ? this.loseHost(victim, 'returns') : Promise.resolve();
    };
    const barque = site.barque(this.workspace, args, { onEvent, withoutJson: args[0] === 'workspace' });
    const ended = await barque.ended;
    await stopping;
    site.say(`  exit status ${ended.status ?? 'none'}`);
    for (const { host = '-', code, params, evidence = [] } of ended.problems)
      site.say(`  ${host} ${code} ${JSON.stringify(params)} ${evidence.slice(-2).join(' | ')}`.slice(0, 600));
    if (!hasStarted(ended)) return ended;
    this.#remember(args, ended);
    if (stopping ?? ended.status !== 0) await site.settle();
    await this.write();
    return ended;
  }

  #remember(args: Args, { status, events, notes, problems, warnings }: BarqueResult): void {
    const { memory } = this;
    const [text, isSuccess] = [notes.join('\n'), status === 0];
    const said = [...problems, ...warnings.map(({ problem }) => problem)];
    if (losses.cluster.test(text)) [memory.writes, memory.deletedBy] = [[], memory.copy];
    if (losses.sinceBackup.test(text))
      memory.writes = isSuccess ? memory.backedUp : memory.writes.filter((name) => memory.backedUp.includes(name));
    if (memory.oldCredentials !== 'must fail') {
      if (losses.oldKubeconfigs.test(text)) memory.oldCredentials = 'may fail';
      if (losses.oldKeys.test(text)) memory.oldCredentials = isSuccess ? 'must fail' : 'may fail';
      if (losses.newKeys.test(text) && isSuccess) memory.oldCredentials = 'work';
    }
    // in a replacement that warning is about the previous host
    const isGone = ({ code }: (typeof said)[number]) =>
      code === 'restore.left-out' || (code === 'leave.comes-back' && args[1] !== 'replace');
    for (const { host = '' } of said.filter(isGone))
      if (memory.off[host] === 'returns') memory.off = { ...memory.off, [host]: 'excluded' };
    const hasMoved = events.some((event) => event.type === 'step-started' && event.step.startsWith('move-node'));
    if (isSuccess && hasMoved) memory.move = undefined;
    // a rollback stays owed after a replacement
    const hasSeveralRuns =
      (args[1] === 'replace' && memory.owed?.[0] !== 'restore') || said.some(({ code }) => code === 'restore.way-back');
    if (hasSeveralRuns || String(args) === String(memory.owed)) memory.owed = isSuccess ? undefined : args;
    if (args[0] === 'reset' && said.some(({ code }) => code === 'reset.unreached')) memory.owed = args;
    // that reset was owed to the deleted cluster, not to a new one
    if (args[0] === 'apply' && isSuccess && memory.owed?.[0] === 'reset') memory.owed = undefined;
    const others = memory.begun.filter((one) => String(one.args) !== String(args));
    memory.begun = isSuccess || args[0] === 'resume' ? others : [...others, { args, copy: memory.copy }];
  }
}

async function replaceDirectory(from: string, to: string): Promise<void> {
  await rm(to, { recursive: true, force: true });
  await cp(from, to, { recursive: true });
}
