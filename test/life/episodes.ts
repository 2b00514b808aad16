import assert from 'node:assert/strict';
import { cordonedBySite, customizeHosts } from './workloads.ts';
import type { Life } from './life.ts';
import type { Episode, EpisodeKind } from './story.ts';

type Play = (life: Life, episode: Episode) => Promise<void>;

const chosen = (all: readonly string[], pick: number): string => all[pick % all.length] ?? assert.fail('nothing to choose');
/** A master that is removed or replaced would lose the site's cordon. */
const removableMaster = ({ site, masters }: Life, pick: number): string =>
  chosen(
    masters.filter((master) => master !== cordonedBySite(site)),
    pick,
  );

const plain =
  (words: (life: Life, pick: number) => readonly string[]): Play =>
  (life, { pick, disruptions: [disruption] }) =>
    life.operate({ words: words(life, pick), disruption });

const maintenance =
  (action: 'cordon' | 'drain'): Play =>
  async (life, { pick, disruptions: [first, second] }) => {
    const node = chosen(life.site.workers, pick);
    const [words, isDrained] = [['node', action, node], action === 'drain'];
    if (isDrained) await life.operator.prepareDrain(words);
    await life.operate({ words, disruption: first, done: () => void (life.maintenance = { node, isDrained }) });
    await life.operate({ words: ['node', 'uncordon', node], disruption: second, done: () => (life.maintenance = undefined) });
  };

/** What was written since the backup is gone by design, and so are later backups' promises about it. */
const restored = (life: Life, backup: string): void => void (life.client.acknowledged = [...(life.backups.get(backup) ?? [])]);

/** The backups from before the upgrade. */
const earlier = new WeakMap<Life, readonly string[]>();

export const episodes: Readonly<Record<EpisodeKind, Play>> = {
  backup: plain(() => ['backup']),
  apply: plain(({ operator }) => ['apply', '-b', operator.bundle]),
  verify: plain(() => ['verify']),
  renew: plain(() => ['certs', 'renew']),
  defrag: plain(() => ['etcd', 'defrag']),
  drill: plain((_, pick) => ['drill', '--fault', chosen(['api-server', 'etcd-leader', 'keepalived'], pick)]),
  cordon: maintenance('cordon'),
  drain: maintenance('drain'),

  repair: async (life, { pick, disruptions: [disruption] }) => {
    await life.plant(pick);
    await life.operate({ words: ['repair'], disruption });
  },

  reconfigure: async (life, { pick, disruptions: [disruption] }) => {
    const { operator } = life;
    const file = await operator.withSpec((spec) => ({
      ...spec,
      network: { ...spec.network, nodePorts: `${20000 + pick}-32767` },
    }));
    await life.operate({ words: ['apply', '-b', operator.bundle, ...file], disruption });
  },

  reboot: async (life, { pick, disruptions: [disruption] }) => {
    // both workers, or one master
    const nodes = pick % 2 === 0 ? life.site.workers : [chosen(life.masters, pick)];
    const words = ['reboot', ...nodes.flatMap((node) => ['--node', node])];
    await life.operator.prepareDrain(words);
    await life.operate({ words, disruption, spares: disruption?.kind === 'power cut' ? nodes : [] });
  },

  shutdown: async (life, { disruptions: [first, second] }) => {
    const stopsWorkloads = true;
    // a host that boots starts its part of the cluster again
    const disruption = first?.kind === 'power cut' ? undefined : first;
    await life.operate({ words: ['shutdown'], disruption, stopsWorkloads, done: () => void (life.isShutDown = true) });
    await life.operate({ words: ['start'], disruption: second, stopsWorkloads, done: () => void (life.isShutDown = false) });
  },

  restore: async (life, { pick, disruptions: [disruption] }) => {
    const usable = [...life.backups.keys()].filter((name) => !earlier.get(life)?.includes(name));
    const backup = chosen(usable, pick);
    const words = ['restore', backup, '--confirm', (await life.operator.spec()).name];
    // a master that is off at the start is left out, and must stay off
    const isSparing = disruption?.kind === 'power cut' && disruption.at === 0;
    await life.operate({
      words,
      disruption,
      spares: isSparing ? life.masters : [],
      stopsWorkloads: true,
      done: () => restored(life, backup),
    });
  },

  'remove and add': async (life, { pick, disruptions: [first, second] }) => {
    const { operator, masters } = life;
    const node = removableMaster(life, pick);
    const { nodes } = await operator.spec();
    const done = () => void (life.masters = masters.filter((master) => master !== node));
    await life.operate({ words: ['node', 'remove', node], disruption: first, spares: [node], done });
    const file = await operator.withSpec((spec) => ({ ...spec, nodes }));
    await life.operate({
      words: ['apply', '-b', operator.bundle, ...file],
      disruption: second,
      done: () => void (life.masters = masters),
    });
  },

  replace: async (life, { pick, disruptions: [disruption] }) => {
    const node = removableMaster(life, pick);
    life.operator.note('disk lost', node);
    await life.site.reinstall(node);
    assert.notEqual((await life.site.health()).verdict, 'healthy');
    await life.operate({ words: ['node', 'replace', node, '-b', life.operator.bundle], disruption, spares: [node] });
  },

  upgrade: async (life, { disruptions: [disruption] }) => {
    const { operator, site } = life;
    const words = await operator.prepareUpgrade(['upgrade', '-b', site.bundles.next]);
    const done = () => {
      operator.bundle = site.bundles.next;
      earlier.set(
        life,
        [...life.backups.keys()].filter((name) => name !== life.newestBackup),
      );
    };
    await life.operate({ words, disruption, done });
  },

  'go back': async (life, { disruptions: [disruption] }) => {
    const { operator, site } = life;
    const [backup = ''] = life.backups.keys();
    const words = ['restore', backup, '-b', site.bundles.deployed, '--confirm', (await operator.spec()).name];
    const done = async () => {
      operator.bundle = site.bundles.deployed;
      restored(life, backup);
      // Barque has said that the hosts are reset
      await customizeHosts(site);
    };
    await life.operate({ words, disruption: disruption?.kind === 'kill' ? disruption : undefined, stopsWorkloads: true, done });
  },
};

export async function play(life: Life, story: readonly Episode[]): Promise<void> {
  for (const episode of story) await episodes[episode.kind](life, episode);
}
