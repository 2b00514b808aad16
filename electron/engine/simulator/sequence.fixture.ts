import fc from 'fast-check';
import { expect } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import { formatBackupName } from '../../../shared/cluster/backups/backup.ts';
import type { OperationRequest } from '../../../shared/operations/requests.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { yaml } from '../../../shared/model/text/yaml.ts';
import { listBackups } from '../workspace/backups/backups.ts';
import { snapshotBlobs } from '../workspace/backups/snapshot-blobs.ts';
import type { RunEnd } from '../operations/runner.ts';
import { parseSpecOrThrow } from '../workspace/spec-text.ts';
import { kubectl, readClusterView } from './cluster-view.fixture.ts';
import type { Practice } from './practice.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';
import { blockSsh, copyWorkspace, sitePaths } from './two-operators.fixture.ts';
import { readRenewal } from '../workspace/renewal-record.ts';

const weights = {
  ...{ hardening: 3, nodePorts: 2, join: 3, leave: 3, 'reset-node': 1, 'reset-all': 1, 'back-up': 3, restore: 3 },
  ...{ 'shut-down': 1, start: 1, renew: 1, defrag: 1, resume: 3, sync: 4 },
};
type Kind = keyof typeof weights;
const isKind = (name: string): name is Kind => name in weights;

/** What one of two operators does, and what happens to the hosts before that. */
export interface Action {
  readonly by: 0 | 1;
  readonly kind: Kind;
  /** Chooses the node or the backup. */
  readonly pick: number;
  /** The run is cancelled at this change of a resource. */
  readonly cancelAt: number | null;
  readonly fault: { readonly kind: 'power' | 'ssh' | 'mend'; readonly host: number } | null;
}

export const action: fc.Arbitrary<Action> = fc.record({
  by: fc.constantFrom(0, 1),
  kind: fc.constantFrom(
    ...Object.entries(weights).flatMap(([kind, weight]) => (isKind(kind) ? Array<Kind>(weight).fill(kind) : [])),
  ),
  pick: fc.nat(59),
  cancelAt: fc.oneof(fc.constant(null), fc.constant(null), fc.integer({ min: 1, max: 40 })),
  fault: fc.oneof(
    { weight: 2, arbitrary: fc.constant(null) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constantFrom('power', 'ssh', 'mend'), host: fc.nat(5) }) },
  ),
});

/** How often each kind of action had each outcome, by `KIND OUTCOME`. */
export type Tally = Map<string, number>;

type Options = { signal: AbortSignal; observer: (event: RunEvent) => void };
/** A request that can be repeated, and the check to run if it reports success. */
interface Request {
  readonly kind: Kind;
  readonly run: (options: Options) => Promise<Pick<RunEnd, 'outcome'>>;
  readonly verify: () => Promise<void> | void;
  /** Called before its first step. */
  readonly onStart?: () => void;
  /** Whether its success makes the other copy stale. */
  readonly outdates?: true;
}

/** A run that waits for a host that stays unreachable is cancelled after this time, like any other; in ms. */
const timeoutMs = 12_000;

const writeSiteFiles = (practice: Practice, host: string, paths: readonly string[]): void =>
  paths.forEach((path) => practice.onHost(host).writeFile(path, 'theirs'));

/** Plays a sequence on a cluster of three masters and a worker, with two spare hosts. @throws with its log, if an invariant does not hold */
export async function runSequence(
  actions: readonly Action[],
  { topology, instance, tally }: { topology: ClusterSpec['etcd']['topology']; instance: number; tally: Tally },
): Promise<void> {
  // kubeadm refuses a data directory that is not empty
  const paths = (practice: Practice, name: string) =>
    sitePaths(practice, name).filter((path) => topology === 'external' || !path.startsWith('/var/lib/etcd/'));
  const prepare = (practice: Practice) =>
    practice.hosts.all.forEach(({ name }) => writeSiteFiles(practice, name, paths(practice, 'site-before')));
  const variant = { name: `sequences ${instance}`, prepare };
  const { practice, spec } = await savedCluster(4, 2, { topology, spare: ['master-4', 'worker-2'], variant });
  const log: string[] = [];
  try {
    // new entries in these directories are assumed to belong to a CNI plugin or a volume driver
    const later = paths(practice, 'site-later').filter((path) => !/^\/var\/lib\/(cni\/\w+|kubelet\/plugins)\//.test(path));
    for (const { name } of practice.hosts.all) writeSiteFiles(practice, name, later);
    await practice.workspace.saveSpec(yaml(spec));
    const site = new Site(practice, await copyWorkspace(practice), [...paths(practice, 'site-before'), ...later]);
    await site.check();
    for (const one of actions) {
      log.push(JSON.stringify(one));
      const result = await site.act(one);
      log.push(`  ${result}`);
      const key = result.split(' ').slice(0, 2).join(' ');
      tally.set(key, (tally.get(key) ?? 0) + 1);
      await site.check();
    }
  } catch (error) {
    throw new Error(
      [error instanceof Error ? error.stack?.split('\n').slice(0, 4).join('\n') : String(error), topology, ...log].join('\n'),
      { cause: error },
    );
  } finally {
    await practice.close();
  }
}

/** The cluster, its two operators, and a client that writes Secrets and remembers the acknowledged writes. */
class Site {
  readonly #operators: readonly [Practice, Practice];
  readonly #hosts: readonly string[];
  readonly #poweredOff = new Set<string>();
  readonly #blocked = new Set<string>();
  /** Masters that a restore has left out, which must stay powered off. */
  readonly #keptOff = new Set<string>();
  readonly #latest: [Request | undefined, Request | undefined] = [undefined, undefined];
  readonly #stale: [boolean, boolean] = [false, false];
  /** The acknowledged writes that must be there, and those that each backup must have. */
  #written: string[] = [];
  readonly #inBackup = new Map<string, readonly string[]>();
  #writes = 0;

  constructor(
    private readonly practice: Practice,
    copy: Practice,
    private readonly theirs: readonly string[],
  ) {
    this.#operators = [practice, copy];
    this.#hosts = practice.hosts.all.map(({ name }) => name);
    for (const operator of this.#operators) blockSsh(operator, this.#blocked);
  }

  get #masters(): string[] {
    return this.#hosts.filter((host) => host.startsWith('master-') && !this.#poweredOff.has(host));
  }

  #isReachable = (host: string): boolean => !this.#poweredOff.has(host) && !this.#blocked.has(host);
  #isMarked = (host: string): boolean => this.practice.onHost(host).readFile(layout.clusterMarker) !== undefined;

  /** The masters whose API server answers. */
  async #listServing(): Promise<string[]> {
    const views = await Promise.all(this.#masters.map((host) => readClusterView(this.practice, host)));
    return this.#masters.filter((_, at) => views[at] !== undefined);
  }

  /** Writes through one API server, and reads through all: two etcds would show different Secrets. */
  async check(): Promise<void> {
    const { practice } = this;
    for (const host of this.#hosts)
      expect(
        this.theirs.filter((path) => practice.onHost(host).readFile(path) !== 'theirs'),
        `lost on ${host}`,
      ).toEqual([]);
    const serving = await this.#listServing();
    const writer = serving[this.#writes % serving.length];
    const name = `write-${++this.#writes}`;
    if (writer === undefined) return;
    practice
      .onHost(writer)
      .writeFile('/root/write.yaml', `apiVersion: v1\nkind: Secret\nmetadata: { name: ${name}, namespace: default }\n`);
    if ((await kubectl(practice, writer, 'apply', '-f', '/root/write.yaml')).status === 0) this.#written.push(name);
    for (const host of serving) {
      const { status, output, errors } = await kubectl(practice, host, 'get', 'secrets', '-o', 'name');
      expect(errors, `Secrets on ${host}`).not.toContain('decrypt');
      if (status === 0)
        expect(
          this.#written.filter((one) => !output.includes(`secret/${one}\n`)),
          `writes lost on ${host}`,
        ).toEqual([]);
    }
  }

  /** @returns the kind of the action, its outcome, and why it was refused */
  async act(one: Action): Promise<string> {
    await this.#injectFault(one.fault);
    const operator = this.#operators[one.by];
    const request = (one.kind === 'resume' ? this.#latest[one.by] : undefined) ?? (await this.#buildRequest(one, operator));
    const cancel = new AbortController();
    const progress = { changes: 0, begun: false };
    const observer = (event: RunEvent) => {
      if (event.type === 'run-started') {
        progress.begun = true;
        request.onStart?.();
      }
      if (event.type === 'resource-changing' && ++progress.changes === one.cancelAt) cancel.abort();
    };
    const timer = setTimeout(() => cancel.abort(), timeoutMs);
    const before = [...this.#written];
    const outcome = await request.run({ signal: cancel.signal, observer }).then(
      (end): string => end.outcome,
      (error: unknown) => {
        if (error instanceof ProblemError) return `refused ${error.problems.map(({ code }) => code).join()}`;
        if (cancel.signal.aborted) return 'cancelled';
        throw error;
      },
    );
    clearTimeout(timer);
    for (const { name } of await listBackups(operator.workspace)) if (!this.#inBackup.has(name)) this.#inBackup.set(name, before);
    const areAllReachable = this.#hosts.every(this.#isReachable) && this.#masters.some(this.#isMarked);
    if (this.#stale[one.by] && areAllReachable) expect(progress.begun, 'a stale copy has begun a run').toBe(false);
    if (request.kind !== 'sync' && progress.begun) this.#latest[one.by] = outcome === 'success' ? undefined : request;
    if (outcome === 'success') {
      await request.verify();
      if (request.kind === 'sync') this.#latest[one.by] = undefined;
      if (request.kind === 'sync' || request.kind === 'reset-all')
        this.#stale.fill(false, ...(request.kind === 'sync' ? [one.by, one.by + 1] : []));
      if (request.outdates && progress.changes > 0) this.#stale[one.by === 0 ? 1 : 0] = true;
    }
    return `${request.kind} ${outcome}`;
  }

  async #injectFault(fault: Action['fault']): Promise<void> {
    const host = this.#hosts[fault?.host ?? 0] ?? '';
    if (fault?.kind === 'ssh') this.#blocked.add(host);
    if (fault?.kind === 'power') {
      this.practice.onHost(host).cutPower();
      this.#poweredOff.add(host);
    }
    if (fault?.kind !== 'mend') return;
    this.#blocked.clear();
    const restarted = [...this.#poweredOff].filter((one) => !this.#keptOff.has(one));
    await Promise.all(restarted.map((one) => this.practice.onHost(one).start()));
    for (const one of restarted) this.#poweredOff.delete(one);
  }

  async #buildRequest({ kind: wanted, pick }: Action, operator: Practice): Promise<Request> {
    const { practice } = this;
    const { workspace } = operator;
    const spec = parseSpecOrThrow(await workspace.readSpec());
    const names = spec.nodes.map(({ name }) => name);
    const reachable = () => names.filter(this.#isReachable);
    const backups = await listBackups(workspace);
    const kind = wanted === 'resume' ? 'sync' : wanted === 'restore' && backups.length === 0 ? 'back-up' : wanted;
    const operate = (request: OperationRequest, target = spec) => ({
      kind,
      run: (options: Options) => operator.operate(request, { spec: target, ...options }),
    });
    const expectServing = async () => expect(await this.#listServing()).not.toEqual([]);
    const apply = (next: ClusterSpec): Request => ({
      ...{ kind, outdates: true, verify: () => this.#expectSpec(next) },
      run: async (options) => {
        const observer = (event: RunEvent) => {
          if (event.type === 'run-started') saves.push(workspace.saveSpec(yaml(next)));
          options.observer(event);
        };
        const saves: Promise<void>[] = [];
        return (await operator.deploy({ spec: next, signal: options.signal, observer }).finally(() => Promise.all(saves))).result;
      },
    });
    switch (kind) {
      case 'hardening':
        return apply({ ...spec, hardening: spec.hardening === 'strict' ? 'standard' : 'strict' });
      case 'nodePorts':
        return apply({ ...spec, network: { ...spec.network, nodePorts: `${20000 + pick}-32767` } });
      case 'join': {
        const spare = practice.spec.nodes.filter(({ name }) => !names.includes(name));
        return apply({ ...spec, nodes: [...spec.nodes, ...spare.slice(pick % Math.max(1, spare.length)).slice(0, 1)] });
      }
      case 'leave': {
        const node = names[pick % names.length] ?? '';
        const gone = this.#poweredOff.has(node);
        const verify = async () => {
          const [master] = (await this.#listServing()).filter((host) => host !== node);
          if (master) expect((await readClusterView(practice, master))?.nodes.map(({ name }) => name)).not.toContain(node);
          if (!gone) expect(this.#isMarked(node)).toBe(false);
        };
        return { ...operate({ operation: 'leave', nodes: [node], gone }), verify, outdates: true };
      }
      case 'reset-node': {
        const node = this.#hosts[pick % this.#hosts.length] ?? '';
        const verify = () => {
          if (this.#isReachable(node)) expect(this.#isMarked(node)).toBe(false);
        };
        return { ...operate({ operation: 'reset', nodes: [node] }, { ...spec, nodes: practice.spec.nodes }), verify };
      }
      case 'reset-all': {
        const verify = async () => {
          const members = (
            await Promise.all(reachable().map(async (host) => ((await readClusterView(practice, host)) ? [host] : [])))
          ).flat();
          expect(members).toEqual([]);
        };
        return { ...operate({ operation: 'reset', cluster: spec.name }), onStart: () => (this.#written = []), verify };
      }
      case 'back-up': {
        const name = formatBackupName(new Date());
        const verify = async () => {
          const created = (await listBackups(workspace)).filter((one) => one.name === name);
          expect(created).toHaveLength(1);
          await snapshotBlobs(workspace, created).verify(
            created.map(({ snapshot }) => snapshot.digest),
            { signal: new AbortController().signal },
          );
        };
        return { ...operate({ operation: 'back-up', name }), verify };
      }
      case 'restore': {
        const backup = backups[pick % backups.length]?.name ?? '';
        const backedUp = this.#inBackup.get(backup) ?? [];
        const onStart = () => {
          this.#written = this.#written.filter((one) => backedUp.includes(one));
          for (const host of this.#poweredOff) this.#keptOff.add(host);
        };
        const verify = async () => {
          this.#written = [...backedUp];
          await expectServing();
        };
        return {
          ...operate({ operation: 'restore', backup, ordered: formatBackupName(new Date()), cluster: spec.name }),
          onStart,
          verify,
          outdates: true,
        };
      }
      case 'shut-down':
        return {
          ...operate({ operation: kind }),
          verify: async () => expect((await this.#listServing()).filter((host) => reachable().includes(host))).toEqual([]),
        };
      case 'start':
        return { ...operate({ operation: kind }), verify: expectServing };
      case 'defrag':
        return { ...operate({ operation: kind, ordered: formatBackupName(new Date()) }), verify: expectServing };
      case 'renew': {
        const certificates = () =>
          this.#masters.flatMap(
            (host) => (names.includes(host) && practice.onHost(host).readFile(`${layout.kubernetesPki}/apiserver.crt`)) || [],
          );
        const [before, isFirst] = [certificates(), (await readRenewal(workspace.dir)) === undefined];
        const verify = async () => {
          const members = (await this.#listServing()).map(
            (host) => practice.onHost(host).readFile(`${layout.kubernetesPki}/apiserver.crt`) ?? '',
          );
          if (isFirst) expect(members.filter((pem) => before.includes(pem))).toEqual([]);
        };
        return { kind, run: (options) => operator.renew({ spec, ...options }), verify, outdates: true };
      }
      case 'sync':
        return {
          kind,
          run: async () => (await operator.sync(spec), { outcome: 'success' }),
          verify: async () =>
            expect(await operator.sync(parseSpecOrThrow(await workspace.readSpec()))).toMatchObject({ changed: false }),
        };
    }
  }

  /** Expects that every available master has the spec's settings and nodes. */
  async #expectSpec({ nodes, hardening, network }: ClusterSpec): Promise<void> {
    const serving = (await this.#listServing()).filter((host) => nodes.some(({ name }) => name === host));
    expect(serving).not.toEqual([]);
    for (const host of serving) {
      const manifest = this.practice.onHost(host).readFile(`${layout.staticPods}/kube-apiserver.yaml`) ?? '';
      expect(manifest.includes('hardening/encryption.yaml'), `encryption on ${host}`).toBe(hardening === 'strict');
      expect(/service-node-port-range=([\d-]+)/.exec(manifest)?.[1] ?? '30000-32767', `node ports on ${host}`).toBe(
        network.nodePorts,
      );
      expect((await readClusterView(this.practice, host))?.nodes.map(({ name }) => name)).toEqual(
        expect.arrayContaining(nodes.map(({ name }) => name)),
      );
    }
  }
}
