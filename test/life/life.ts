import assert from 'node:assert/strict';
import { listBackups } from '../../electron/engine/workspace/backups/backups.ts';
import { openWorkspace } from '../../electron/engine/workspace/workspace.ts';
import { listFaults } from '../../shared/cluster/health-report.ts';
import { type BarqueResult, describeExit } from '../lab/scenarios/barque.ts';
import { formatFinding } from '../lab/scenarios/health/status.ts';
import { type Fault, chooseFault } from './faults.ts';
import { cordonedBySite, checkEditsKept, enforcePolicy, deployWorkloads, joinSpare, volumePath } from './workloads.ts';
import { Client, type Expected, checkNodesAndPods } from './observer.ts';
import { Operator } from './operator.ts';
import type { Site } from './site.ts';
import type { Disruption } from './story.ts';

export interface Operation {
  readonly args: readonly string[];
  readonly disruption: Disruption | undefined;
  /** Hosts that no power cut or fault hits. */
  readonly spares?: readonly string[];
  /** Whether it stops the workloads by design. */
  readonly stopsWorkloads?: true;
  /** After the operation has succeeded: updates the expected state, and does what Barque has told the operator to do next. */
  readonly done?: (ended: BarqueResult) => Promise<void> | void;
}

/** Runs operations on a cluster with workloads, and checks the invariants after each. */
export class Life {
  readonly operator: Operator;
  readonly client: Client;
  /** The masters that are in the cluster. */
  masters: readonly string[];
  /** The node that Barque has cordoned on request. */
  maintenance: { readonly node: string; readonly isDrained: boolean } | undefined;
  isShutDown = false;
  /** Whether the old endpoint still runs beside the new one, which status reports as an unfinished move. */
  hasTwoEndpoints = false;
  operations = 0;
  /** For each backup, the writes that were acknowledged before the operation that made it. */
  readonly backups = new Map<string, readonly string[]>();
  /** The backups that lack the spare's current Node object. */
  backupsBeforeJoin: readonly string[] = [];
  #isSpareJoined = true;
  #rows = 'row 0\n';
  #fault: Fault | undefined;

  constructor(readonly site: Site) {
    this.operator = new Operator(site);
    this.client = new Client(site);
    this.masters = site.masters;
  }

  get #expected(): Expected {
    const { site, masters, maintenance } = this;
    return {
      nodes: [...masters, ...site.workers, ...(this.#isSpareJoined ? [site.spare] : [])],
      cordoned: [cordonedBySite(site), ...(maintenance ? [maintenance.node] : [])],
      isDrained: maintenance?.isDrained === true,
    };
  }

  waitUntilSettled(): Promise<void> {
    return this.site.eventually('every node and pod is in its expected state', 240, () =>
      checkNodesAndPods(this.site, this.#expected),
    );
  }

  async setUp(): Promise<void> {
    await this.site.handOutKubeconfig();
    await deployWorkloads(this.site);
    await this.waitUntilSettled();
    await enforcePolicy(this.site);
    await this.client.write();
    await this.operator.run(['backup']);
    await this.#recordBackups([...this.client.acknowledged]);
  }

  /** Drains and removes the worker that has joined without Barque. */
  async drainSpare(): Promise<void> {
    const { site } = this;
    // an eviction fails if the webhook's own pod is evicted at that moment
    await site.eventually(`${site.spare} is drained`, 240, async () => {
      await site.kubectl('drain', site.spare, '--ignore-daemonsets', '--delete-emptydir-data', '--timeout=120s');
    });
    await this.#removeSpare();
    await this.waitUntilSettled();
  }

  async #removeSpare(): Promise<void> {
    await this.site.removeByHand();
    this.#isSpareJoined = false;
  }

  /** Joins that worker again. If it is still a member, it is removed without a drain: it may have lost the API. */
  async rejoinSpare(): Promise<void> {
    if (this.#isSpareJoined) await this.#removeSpare();
    await joinSpare(this.site, this.operator.bundle);
    this.operator.note('joined by hand', this.site.spare);
    this.#isSpareJoined = true;
    this.backupsBeforeJoin = [...this.backups.keys()];
  }

  async injectFault(pick: number, excludedHosts: readonly string[] = []): Promise<void> {
    const masters = this.masters.filter((master) => !excludedHosts.includes(master));
    this.#fault = chooseFault(this.site, masters, pick);
    const { what, finding, plant } = this.#fault;
    this.operator.note('fault', what);
    await plant();
    await this.site.eventually('the fault is reported', 60, async () => {
      const { verdict, findings } = await this.site.health();
      const isReported = findings.some(({ problem: { code, host } }) => code === finding.code && host === finding.host);
      assert.ok(isReported && verdict !== 'healthy', `${verdict}: ${findings.map(formatFinding).join('\n')}`);
    });
  }

  /** Runs one operation until it succeeds, and checks the cluster. */
  async operate({ args, disruption, spares: excludedHosts = [], stopsWorkloads, done }: Operation): Promise<void> {
    const { site, operator, client } = this;
    const from = performance.now();
    site.say(`${++this.operations}. barque ${args.map((word) => word.replace(/^\/.*\//, '')).join(' ')}`);
    this.#rows += `row ${this.operations}\n`;
    await Promise.all(site.workers.map((worker) => site.writeFile(worker, `${volumePath}/rows`, this.#rows)));
    if (disruption?.kind === 'fault' && !this.isShutDown) await this.injectFault(disruption.pick, excludedHosts);
    const before = [...client.acknowledged];
    const hosts = [...this.masters, ...site.workers].filter((host) => !excludedHosts.includes(host));
    const [{ ended, poweredOff }, unavailable] = await client.monitorDuring(() => operator.run(args, disruption, hosts));
    if (!stopsWorkloads && !site.workers.some((worker) => poweredOff.includes(worker)))
      assert.deepEqual(unavailable, [], 'workloads had no Ready replica');
    await this.#recordBackups(before);
    await done?.(ended);
    if (!this.isShutDown) await this.#checkInvariants();
    else assert.notEqual((await site.health()).works, 'yes', 'status reports that a shut-down cluster works');
    site.say(`  ${((performance.now() - from) / 1000).toFixed(0)} s`);
  }

  async #recordBackups(acknowledged: readonly string[]): Promise<void> {
    for (const { name } of await listBackups(await openWorkspace(this.site.workspace)))
      if (!this.backups.has(name)) this.backups.set(name, acknowledged);
  }

  get newestBackup(): string {
    return [...this.backups.keys()].sort().at(-1) ?? assert.fail('no backup');
  }

  async #checkInvariants(): Promise<void> {
    const { site } = this;
    if (this.#fault) {
      const { findings } = await site.health();
      if (findings.some(({ repair }) => repair === 'automatic')) await this.operator.run(['repair']);
      this.#fault = undefined;
    }
    await this.waitUntilSettled();
    const isHealthy = async () => {
      const health = await site.health();
      const faults = listFaults(health);
      if (this.hasTwoEndpoints)
        assert.deepEqual([...new Set(faults.map(({ problem }) => problem.code))], ['health.move-unfinished']);
      else assert.deepEqual([health.verdict, faults.map(formatFinding)], ['healthy', []]);
    };
    const isAccepted = async () => {
      const ended = await site.barque(['restore', this.newestBackup, '--dry-run']).ended;
      assert.equal(ended.status, 0, `the newest backup is refused: ${describeExit(ended)}`);
    };
    const hasData = async () => {
      assert.deepEqual(await this.client.findLostWrites(), [], 'acknowledged writes were lost');
      for (const worker of site.workers) assert.equal(await site.readFile(worker, `${volumePath}/rows`), this.#rows);
    };
    // a standby scheduler or Keepalived may need a moment that kubectl does not show
    await Promise.all([site.eventually('healthy', 30, isHealthy), isAccepted(), hasData(), checkEditsKept(site)]);
  }
}
