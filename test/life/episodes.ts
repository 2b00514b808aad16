import assert from 'node:assert/strict';
import { z } from 'zod';
import { nodeAddressOf } from '../../electron/engine/cluster/record.ts';
import { layout } from '../../shared/model/layout.ts';
import type { Problem, ProblemCode } from '../../shared/problems/problem.ts';
import type { BarqueResult } from '../lab/scenarios/barque.ts';
import { cordonedBySite, customizeHosts } from './workloads.ts';
import type { Life } from './life.ts';
import type { Episode, EpisodeKind } from './story.ts';

type RunEpisode = (life: Life, episode: Episode) => Promise<void>;

const choose = (all: readonly string[], pick: number): string => all[pick % all.length] ?? assert.fail('nothing to choose');
/** A master that is removed or replaced would lose the site's cordon. */
const removableMaster = ({ site, masters }: Life, pick: number): string =>
  choose(
    masters.filter((master) => master !== cordonedBySite(site)),
    pick,
  );

const singleCommand =
  (args: (life: Life, pick: number) => readonly string[]): RunEpisode =>
  (life, { pick, disruptions: [disruption] }) =>
    life.operate({ args: args(life, pick), disruption });

const maintenance =
  (action: 'cordon' | 'drain'): RunEpisode =>
  async (life, { pick, disruptions: [first, second] }) => {
    const node = choose(life.site.workers, pick);
    const [args, isDrained] = [['node', action, node], action === 'drain'];
    if (isDrained) await life.operator.prepareDrain(args);
    await life.operate({ args, disruption: first, done: () => void (life.maintenance = { node, isDrained }) });
    await life.operate({ args: ['node', 'uncordon', node], disruption: second, done: () => (life.maintenance = undefined) });
  };

/** A restore discards later writes by design, so only those from before the backup are expected. */
const resetExpectedWrites = (life: Life, backup: string): void =>
  void (life.client.acknowledged = [...(life.backups.get(backup) ?? [])]);

/** The backups from before the upgrade. */
const backupsBeforeUpgrade = new WeakMap<Life, readonly string[]>();

/** Returns the problem in which Barque names the worker that joined without it. */
function expectSpareNamed({ site, operator }: Life, problems: readonly Problem[], code: ProblemCode): Problem {
  const found = problems.find((one) => one.code === code) ?? assert.fail(`no ${code} in ${JSON.stringify(problems)}`);
  assert.deepEqual(found.params['nodes'], [site.spare]);
  operator.note(`advice ${code}`);
  return found;
}

const noticesOf = ({ events }: BarqueResult): Problem[] =>
  events.flatMap((event) => (event.type === 'run-finished' ? event.problems : []));

/** Restarts the pods that the dry run of a rotation's switch lists, one at a time. */
async function restartListedPods(life: Life): Promise<void> {
  const { operator, site } = life;
  const listPods = async () =>
    (await operator.dryRun(['certs', 'rotate-ca', 'switch'])).flatMap(({ code, params }) =>
      code === 'ca.pods-not-restarted' ? z.array(z.string()).parse(params['names']) : [],
    );
  for (const pod of await listPods()) {
    const [namespace = '', name = ''] = pod.split('/');
    operator.note('advice ca.pods-not-restarted', pod);
    await site.kubectl('--namespace', namespace, 'delete', 'pod', name, '--ignore-not-found');
    await life.waitUntilSettled();
  }
  assert.deepEqual(await listPods(), [], 'restarted pods are still listed');
}

/** A free address in the same network: the sites use none that ends above 100. */
const otherAddress = (address: string): string => address.replace(/\d+$/, (host) => String((Number(host) + 100) % 200));

/** Moves one node while the cluster runs. A worker has both addresses at first, so that it can be drained. */
const moveNode =
  (role: 'master' | 'worker'): RunEpisode =>
  async (life, { pick, disruptions: [disruption] }) => {
    const { operator, site } = life;
    const node = choose(role === 'master' ? life.masters : site.workers, pick);
    const from = nodeAddressOf((await operator.spec()).nodes.find(({ name }) => name === node) ?? assert.fail(node));
    await site.readdress(node, otherAddress(from), role === 'worker');
    operator.note('new address', `${node} ${otherAddress(from)}`);
    const args = ['move', await operator.writeAddressList(`${node} ${otherAddress(from)}\n`)];
    await operator.prepareDrain(args);
    const done = async (ended: BarqueResult) => {
      if (!noticesOf(ended).some(({ code }) => code === 'move.remove-old-address')) return;
      operator.note('advice move.remove-old-address');
      await site.removeAddress(node, from);
    };
    await life.operate({ args, disruption, spares: [node], done });
  };

export const episodes: Readonly<Record<EpisodeKind, RunEpisode>> = {
  backup: singleCommand(() => ['backup']),
  apply: singleCommand(({ operator }) => ['apply', '-b', operator.bundle]),
  verify: singleCommand(() => ['verify']),
  renew: singleCommand(() => ['certs', 'renew']),
  defrag: singleCommand(() => ['etcd', 'defrag']),
  drill: singleCommand((_, pick) => ['drill', '--fault', choose(['api-server', 'etcd-leader', 'keepalived'], pick)]),
  cordon: maintenance('cordon'),
  drain: maintenance('drain'),

  repair: async (life, { pick, disruptions: [disruption] }) => {
    await life.injectFault(pick);
    await life.operate({ args: ['repair'], disruption });
  },

  reconfigure: async (life, { pick, disruptions: [disruption] }) => {
    const { operator } = life;
    const file = await operator.withSpec((spec) => ({
      ...spec,
      network: { ...spec.network, nodePorts: `${20000 + pick}-32767` },
    }));
    await life.operate({ args: ['apply', '-b', operator.bundle, ...file], disruption });
  },

  reboot: async (life, { pick, disruptions: [disruption] }) => {
    // both workers, or one master
    const nodes = pick % 2 === 0 ? life.site.workers : [choose(life.masters, pick)];
    const args = ['reboot', ...nodes.flatMap((node) => ['--node', node])];
    await life.operator.prepareDrain(args);
    await life.operate({ args, disruption, spares: disruption?.kind === 'power cut' ? nodes : [] });
  },

  shutdown: async (life, { disruptions: [first, second] }) => {
    const stopsWorkloads = true;
    // a host that boots starts its part of the cluster again
    const disruption = first?.kind === 'power cut' ? undefined : first;
    await life.operate({ args: ['shutdown'], disruption, stopsWorkloads, done: () => void (life.isShutDown = true) });
    await life.operate({ args: ['start'], disruption: second, stopsWorkloads, done: () => void (life.isShutDown = false) });
  },

  restore: async (life, { pick, disruptions: [disruption] }) => {
    const usable = [...life.backups.keys()].filter((name) => !backupsBeforeUpgrade.get(life)?.includes(name));
    const backup = choose(usable, pick);
    const args = ['restore', backup, '--confirm', (await life.operator.spec()).name];
    // a master that is off at the start is left out, and must stay off
    const excludesMasters = disruption?.kind === 'power cut' && disruption.at === 0;
    await life.operate({
      args,
      disruption,
      spares: excludesMasters ? life.masters : [],
      stopsWorkloads: true,
      done: async () => {
        resetExpectedWrites(life, backup);
        if (life.backupsBeforeJoin.includes(backup)) await life.rejoinSpare();
      },
    });
  },

  'remove and add': async (life, { pick, disruptions: [first, second] }) => {
    const { operator, masters } = life;
    const node = removableMaster(life, pick);
    const { nodes } = await operator.spec();
    const done = () => void (life.masters = masters.filter((master) => master !== node));
    await life.operate({ args: ['node', 'remove', node], disruption: first, spares: [node], done });
    const file = await operator.withSpec((spec) => ({ ...spec, nodes }));
    await life.operate({
      args: ['apply', '-b', operator.bundle, ...file],
      disruption: second,
      done: () => void (life.masters = masters),
    });
  },

  replace: async (life, { pick, disruptions: [disruption] }) => {
    const node = removableMaster(life, pick);
    life.operator.note('disk lost', node);
    await life.site.reinstall(node);
    assert.notEqual((await life.site.health()).verdict, 'healthy');
    await life.operate({ args: ['node', 'replace', node, '-b', life.operator.bundle], disruption, spares: [node] });
  },

  upgrade: async (life, { disruptions: [disruption] }) => {
    const { operator, site } = life;
    const args = await operator.prepareUpgrade(['upgrade', '-b', site.bundles.next]);
    const done = () => {
      operator.bundle = site.bundles.next;
      backupsBeforeUpgrade.set(
        life,
        [...life.backups.keys()].filter((name) => name !== life.newestBackup),
      );
    };
    await life.operate({ args, disruption, done });
  },

  'go back': async (life, { disruptions: [disruption] }) => {
    const { operator, site } = life;
    const [backup = ''] = life.backups.keys();
    const args = ['restore', backup, '-b', site.bundles.deployed, '--confirm', (await operator.spec()).name];
    const done = async () => {
      operator.bundle = site.bundles.deployed;
      resetExpectedWrites(life, backup);
      // a rollback resets the hosts, as Barque has warned
      await customizeHosts(site);
      if (life.backupsBeforeJoin.includes(backup)) await life.rejoinSpare();
    };
    await life.operate({
      args,
      disruption: disruption?.kind === 'kill' ? disruption : undefined,
      stopsWorkloads: true,
      done,
    });
  },

  move: async (life, { pick, disruptions: [disruption] }) => {
    const { operator, site } = life;
    const isShutDown = pick % 2 === 0;
    if (isShutDown) await operator.run(['shutdown']);
    const prefix = await site.relocate();
    operator.note(`relocation after a ${isShutDown ? 'shutdown' : 'power cut'}`, prefix);
    const done = async (ended: BarqueResult) => {
      await site.handOutKubeconfig();
      expectSpareNamed(life, noticesOf(ended), 'move.unmanaged-nodes');
      await life.rejoinSpare();
    };
    await life.operate({ args: ['move', '--prefix', prefix], disruption, stopsWorkloads: true, done });
  },

  'move worker': moveNode('worker'),
  'move master': moveNode('master'),

  'move vip': async (life, { disruptions: [first, second] }) => {
    const { operator, site } = life;
    const vip = otherAddress((await operator.spec()).endpoint.address);
    const switchClients = async (ended: BarqueResult) => {
      life.hasTwoEndpoints = true;
      await site.handOutKubeconfig();
      const { url } = expectSpareNamed(life, noticesOf(ended), 'move.unmanaged-kubelets').params;
      const kubeconfig = (await site.readFile(site.spare, layout.kubeletConf)) ?? assert.fail('no kubelet.conf');
      await site.writeFile(site.spare, layout.kubeletConf, kubeconfig.replace(/server: \S+/, `server: ${z.string().parse(url)}`));
      await site.systemctl(site.spare, 'restart', layout.kubeletUnit);
    };
    await life.operate({ args: ['move', '--vip', vip, '--keep-old-endpoint'], disruption: first, done: switchClients });
    await life.operate({ args: ['move'], disruption: second, done: () => void (life.hasTwoEndpoints = false) });
  },

  'extend-ca': async (life, { disruptions: [disruption] }) => {
    const args = ['certs', 'extend-ca'];
    expectSpareNamed(life, await life.operator.dryRun(args), 'ca.unmanaged-nodes');
    // the earlier kubeconfig works until the old expiry, so the invariants are checked with it
    await life.operate({ args, disruption });
    await life.site.handOutKubeconfig();
    await life.drainSpare();
    await life.rejoinSpare();
    await life.waitUntilSettled();
  },

  'rotate-ca': async (life, { disruptions: [trust, switchOver, drop] }) => {
    const phase = (name: string) => ['certs', 'rotate-ca', name];
    expectSpareNamed(life, await life.operator.dryRun(phase('trust')), 'ca.unmanaged-nodes');
    await life.drainSpare();
    await life.operate({ args: phase('trust'), disruption: trust });
    // this one must work for the rest of the story
    await life.site.handOutKubeconfig();
    await restartListedPods(life);
    await life.operate({ args: phase('switch'), disruption: switchOver });
    await life.operate({ args: phase('drop'), disruption: drop, done: () => life.rejoinSpare() });
  },
};

export async function runEpisodes(life: Life, story: readonly Episode[]): Promise<void> {
  for (const episode of story) await episodes[episode.kind](life, episode);
}
