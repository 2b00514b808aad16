import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { type Leaf, leafGroups } from '../../../../shared/cluster/certificates/leaves.ts';
import { layout } from '../../../../shared/model/layout.ts';
import type { Step } from '../../../../shared/plan/plan.ts';
import { planRenewal, renewedLeaves } from '../../../../shared/operations/renew/renew.ts';
import { assembleSite } from '../../../../shared/cluster/site.ts';
import { keepalivedPaths } from '../../../../shared/components/endpoint/keepalived/keepalived.ts';
import { buildTestBundle, clusterUid, buildAllFacts, buildTestSpec } from '../../../../test/fixtures/site.ts';
import { isSatisfied, diffPlan } from '../deployment.ts';
import { createDeferredResolver } from '../../cluster/material/deferred-values.ts';
import { runHealthCheck } from '../../cluster/health/health-check.ts';
import { type ClusterPki, ensurePki } from '../../secrets/pki/cluster-pki.ts';
import { reconcile } from '../../resources/reconcile.ts';
import type { ResourceContext } from '../../resources/context.ts';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { reissueLeafCertificates } from '../../cluster/material/reissue.ts';

const algorithm = 'ecdsa-p256';
const spec = { ...buildTestSpec({ workers: 0 }), certificates: { ...buildTestSpec().certificates, algorithm } } as const;
const site = assembleSite(spec, clusterUid, buildAllFacts(spec), buildTestBundle(spec));
const renewal = { groups: leafGroups, nodes: site.nodes.map((node) => node.name) };
const leaves = renewedLeaves(site, renewal);
const plan = planRenewal(site, renewal);
const steps = plan.steps.filter((step) => step.phase !== 'verify');
const { signal } = new AbortController();
let pki: ClusterPki;
beforeAll(async () => {
  const policy = { algorithm, validity: spec.certificates.validity } as const;
  const wanted = { clusterName: 'demo', endpoint: 'https://10.0.0.5:6443', leaves: [], policy };
  const now = new Date('2026-01-01T00:00:00Z');
  pki = await reissueLeafCertificates(await ensurePki(undefined, wanted, now), spec, leaves, now, signal);
});

const renewedFiles = ({ names, on }: Leaf): [path: string, text: string][] => {
  if (on === undefined) return [];
  const [certificate = '', key = ''] = [pki.certificates[names.certificate], pki.secrets[names.key]];
  switch (on.storage.as) {
    case 'pair':
      return [
        [on.storage.certificate, certificate],
        [on.storage.key, key],
      ];
    case 'kubeconfig':
      return [[on.storage.path, pki.secrets[names.kubeconfig ?? ''] ?? '']];
    case 'bundle':
      return [['/var/lib/kubelet/pki/kubelet-client-renewed.pem', certificate + key]];
  }
};
const pods = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
const files = { 'kube-apiserver': '/etc/kubernetes/pki/apiserver.crt' } as const;
const credentialFileOf = (component: string): string =>
  component === 'kube-apiserver' ? files[component] : `/etc/kubernetes/${component.replace('kube-', '')}.conf`;

/** Three deployed in-memory masters that record their restarts. */
class Masters {
  readonly nodes = new Map<string, MemoryNode>();
  readonly restarts: string[] = [];
  /** The leader of etcd, and the master that holds the VIP. */
  leader = 'm1';
  vipHolder = 'm1';
  /** The round trip at which the operator's machine crashes; all later ones fail too. */
  crashAt = Infinity;
  #roundTrips = 0;
  readonly #containers = new Map<string, string>();

  constructor() {
    for (const { name } of site.nodes) this.nodes.set(name, this.#createMaster(name));
  }

  revive(): void {
    this.crashAt = Infinity;
  }

  #createMaster(name: string): MemoryNode {
    const node = new MemoryNode();
    for (const leaf of leaves) if (leaf.on?.host === name) for (const [path] of renewedFiles(leaf)) node.put(path, 'old');
    for (const unit of [layout.etcdUnit, layout.kubeletUnit])
      node.units.set(unit, { active: 'active', enabled: 'enabled', stamp: 'old' });
    for (const pod of pods) this.#containers.set(`${name} ${pod}`, 'old');
    node.run = (argv) => this.#run(name, node, argv);
    const ask = node.request.bind(node);
    node.request = async (asks, abort) => {
      if (++this.#roundTrips >= this.crashAt) throw new Error('died');
      for (const one of asks) if (one.verb === 'service') this.#onRestart(name, node, one.args[0] ?? '');
      return ask(asks, abort);
    };
    return node;
  }

  #onRestart(name: string, node: MemoryNode, unit: string): void {
    this.restarts.push(`${name} ${unit}`);
    if (unit !== layout.etcdUnit) return;
    expect(this.leader, 'the etcd leader is not restarted').not.toBe(name);
    this.#expectVipReleased(name, node);
  }

  #expectVipReleased(name: string, node: MemoryNode): void {
    expect(node.files.has(keepalivedPaths.vipRelease)).toBe(true);
    expect(this.vipHolder, 'the holder of the VIP is not restarted').not.toBe(name);
    const released = [...this.nodes.values()].filter((one) => one.files.has(keepalivedPaths.vipRelease));
    expect(released, 'one at a time').toHaveLength(1);
  }

  #run(name: string, node: MemoryNode, argv: readonly string[]): { status: number; output?: string } {
    const names = [...this.nodes.keys()];
    const has = (word: string) => argv.includes(word);
    const [program = ''] = argv;
    if (program === 'ip') {
      if (node.files.has(keepalivedPaths.vipRelease) && this.vipHolder === name)
        this.vipHolder = names.find((one) => one !== name) ?? '';
      return { status: 0, output: this.vipHolder === name ? ' 10.0.0.5/24' : '' };
    }
    if (program === 'date') return { status: 0, output: '1000\n' };
    if (program === 'ctr' && has('containers')) {
      const pod = pods.find((one) => argv.at(-1)?.endsWith(`==${one}`) === true) ?? '';
      return { status: 0, output: `${this.#idOf(name, pod)}\n` };
    }
    if (program === 'ctr') return this.#kill(name, node, argv.at(-1) ?? '');
    if (program.endsWith('etcdctl')) {
      if (has('move-leader')) this.leader = names[Number(argv.at(-1)) - 1] ?? '';
      if (has('health'))
        return {
          status: 0,
          output: JSON.stringify(names.map((_, i) => ({ endpoint: `https://10.0.0.1${i}:2379`, health: true }))),
        };
      const state = (one: string) => ({
        Status: { header: { member_id: names.indexOf(one) + 1 }, leader: names.indexOf(this.leader) + 1 },
      });
      return { status: 0, output: JSON.stringify((has('--cluster') ? names : [name]).map(state)) };
    }
    if (program !== 'find') return { status: 0 };
    // files on a MemoryNode have an mtime of 1000 s
    const line = (pod: string) => {
      const id = this.#idOf(name, pod);
      return `${id.startsWith('a') ? '60.5' : '3540.5'} /run/containers/${id}\n`;
    };
    return { status: 0, output: pods.map(line).join('') };
  }

  #idOf(name: string, pod: string): string {
    return `${(this.#containers.get(`${name} ${pod}`) === 'old' ? 'a' : 'b').repeat(63)}${pods.indexOf(pod)}`;
  }

  #kill(name: string, node: MemoryNode, id: string): { status: number } {
    const pod = pods[Number(id.at(-1))] ?? '';
    expect(node.text(credentialFileOf(pod)), `${pod} is not restarted before it has new files`).not.toBe('old');
    if (pod === 'kube-apiserver') this.#expectVipReleased(name, node);
    this.restarts.push(`${name} ${pod}`);
    this.#containers.set(`${name} ${pod}`, 'new');
    return { status: 0 };
  }

  contextOf(host: string): ResourceContext {
    const node = this.nodes.get(host);
    if (!node) throw new Error(`no ${host}`);
    return {
      node,
      resolve: createDeferredResolver({ pki: () => pki }),
      blobs: { size: () => 0, open: async function* () {} },
      cluster: clusterUid,
      emit: () => undefined,
      runHealthCheck: (resource, context) => runHealthCheck(resource, context, this.nodes),
      signal,
    };
  }

  /** Runs the plan as execute-plan.ts does: satisfied steps are skipped unless a dependency changed. */
  async renew(): Promise<void> {
    const diffs = await diffPlan({ ...plan, steps }, (host) => this.contextOf(host), signal);
    const touched = new Set<string>();
    for (const step of steps) await this.#perform(step, isSatisfied(diffs, step), touched);
  }

  async #perform(step: Step, satisfied: boolean, touched: Set<string>): Promise<void> {
    const dependencyChanged = step.needs.some((need) => touched.has(need));
    if (dependencyChanged) touched.add(step.id);
    if (!dependencyChanged && satisfied) return;
    if ((await reconcile(step.resources, this.contextOf(step.host))) === 'changed') touched.add(step.id);
  }

  /** The number of round trips. */
  get roundTrips(): number {
    return this.#roundTrips;
  }
}

function expectRenewed(masters: Masters): void {
  for (const [host, node] of masters.nodes) {
    for (const leaf of leaves)
      if (leaf.on?.host === host)
        for (const [path, text] of renewedFiles(leaf)) expect(node.text(path), `${host} ${path}`).toBe(text);
    expect(node.files.get('/var/lib/kubelet/pki/kubelet-client-current.pem')).toMatchObject({ type: 'link' });
    for (const marker of [keepalivedPaths.vipRelease, keepalivedPaths.legacyVipRelease])
      expect(node.files.has(marker), `${host} rejoins the VIP election`).toBe(false);
  }
}

describe('a certificate renewal on three masters', () => {
  let masters: Masters;
  beforeEach(() => {
    masters = new Masters();
  });

  test('restarts each component once, one master at a time, and changes nothing on a second run', async () => {
    await masters.renew();
    expectRenewed(masters);
    const restartsOn = (name: string) =>
      [...pods.slice(0, 1), layout.etcdUnit, ...pods.slice(1)].map((entry) => `${name} ${entry}`);
    expect(masters.restarts.filter((entry) => !entry.includes('kubelet'))).toEqual(['m1', 'm2', 'm3'].flatMap(restartsOn));
    expect(masters.restarts.filter((entry) => entry.includes('kubelet'))).toHaveLength(3);
    const before = masters.restarts.length;
    await masters.renew();
    expect(masters.restarts).toHaveLength(before);
  });

  test('can be resumed after an interruption at any point, and restarts each component after its files change', async () => {
    const uninterrupted = new Masters();
    await uninterrupted.renew();
    for (let trip = 1; trip <= uninterrupted.roundTrips; trip++) {
      const interrupted = new Masters();
      interrupted.crashAt = trip;
      await expect(interrupted.renew(), `cut off in round trip ${trip}`).rejects.toThrow();
      interrupted.revive();
      await interrupted.renew();
      expectRenewed(interrupted);
      const restarted = new Set(interrupted.restarts);
      expect(restarted.size, `cut off in round trip ${trip}`).toBe(3 * 5);
    }
  });
});
