import assert from 'node:assert/strict';
import { nodeAddressOf } from '../../../electron/engine/cluster/record.ts';
import { layout } from '../../../shared/model/layout.ts';
import type { RunOperation } from '../../../shared/operations/requests.ts';
import type { Args, Trial } from './trial.ts';
import { hasEtcdHosts, type Topology } from './cases.ts';

/** A command, after the hosts were prepared for it. */
export interface Prepared {
  readonly args: Args;
  /** Takes the preparation back if the command is refused. */
  readonly undo?: () => Promise<void>;
  /** The preparation stays, also if the command is refused. */
  readonly isLasting?: true;
}

/** One way to ask for an operation. */
export interface Invocation {
  readonly name: string;
  /** What must have happened before it can be the first of a pair. As the second, it takes the cluster as it is. */
  readonly before?: (trial: Trial) => Promise<void>;
  readonly prepare: (trial: Trial) => Args | Prepared | Promise<Args | Prepared>;
  /** Kinds of steps to stop at, besides one in each phase. */
  readonly stopsAt?: readonly string[];
  /** It is the second of a pair only after these; elsewhere it equals another invocation. */
  readonly onlyAfter?: readonly string[];
  /** Whether an adopted cluster has it too, or alone. */
  readonly adopted?: 'too' | 'only';
  /** The lab's bundles lack what it needs. */
  readonly simulatedOnly?: true;
  /** It is no first of a pair, because a healthy cluster refuses it. */
  readonly needsUnfinished?: true;
  /** Where the masters are the members, it equals another invocation. */
  readonly needsEtcdHosts?: true;
}

const command = (name: string, ...args: Args): Invocation => ({ name, prepare: () => args });
const adoptedToo = (invocation: Invocation): Invocation => ({ ...invocation, adopted: 'too' });
const onEtcdHosts = (invocation: Invocation): Invocation => ({ ...invocation, needsEtcdHosts: true });
const adoptedOnly = (name: string, ...args: Args): Invocation => ({ ...command(name, ...args), adopted: 'only' });
const after =
  (...commands: readonly Args[]) =>
  async (trial: Trial): Promise<void> => {
    for (const args of commands) await trial.expectSuccess(args);
  };
const rotate = (phase: string): Args => ['certs', 'rotate-ca', phase];
const rotation = (phase: string, ...earlier: readonly string[]): Invocation => ({
  ...command(`rotate-ca-${phase}`, ...rotate(phase)),
  before: after(...earlier.map(rotate)),
});
const upgrade = ({ site }: Trial, ...flags: Args): Args => ['upgrade', '-b', site.bundles.next, ...flags];
const restore = async (trial: Trial): Promise<Args> => ['restore', trial.memory.backup, '--confirm', (await trial.spec()).name];
const resetAll = async (trial: Trial): Promise<Args> => ['reset', '--all', '--confirm', (await trial.spec()).name];

/** A free address in the same network: the sites use none that ends above 100. */
const otherAddress = (address: string): string => address.replace(/\d+$/, (host) => String((Number(host) + 100) % 200));

/** Boots all hosts in another network, unless they are there already and the cluster has not followed them. */
async function relocate(trial: Trial): Promise<Args | Prepared> {
  const { site, memory } = trial;
  if (memory.move?.[1] === '--prefix') return memory.move;
  const { move, off } = memory;
  const boot = async (staysOff: typeof off): Promise<string> => {
    const prefix = await site.relocate();
    for (const host of Object.keys(staysOff)) await site.powerOff(host);
    memory.off = staysOff;
    await site.settle();
    return prefix;
  };
  const args = ['move', '--prefix', await boot(Object.fromEntries(Object.entries(off).filter(([, why]) => why === 'dead')))];
  memory.move = args;
  return { args, undo: () => boot(off).then(() => void (memory.move = move)) };
}

/** The hosts that an invocation is about. */
type Group = 'masters' | 'members';

async function moveHost(trial: Trial, group: Group): Promise<Args | Prepared> {
  const { site, memory } = trial;
  const [, host] = site[group];
  // one move at a time, and only of a host that runs
  if (memory.move !== undefined || host in memory.off) return memory.move ?? ['move'];
  const from = nodeAddressOf(await site.describeHost(host));
  const readdress = (address: string) => site.readdress(host, address, false).then(site.settle);
  await readdress(otherAddress(from));
  const args = ['move', await trial.writeInput('addresses.txt', `${host} ${otherAddress(from)}\n`)];
  memory.move = args;
  return { args, undo: () => readdress(from).then(() => void (memory.move = undefined)) };
}

const moveVip = async (trial: Trial): Promise<Args> => ['move', '--vip', otherAddress((await trial.spec()).endpoint.address)];

/** The host that is off, if there is one: losing a second would cost the quorum, or the last API server. */
const chooseVictim = ({ site, memory }: Trial, group: Group): string =>
  site[group].find((host) => host in memory.off) ?? site[group][1];

const removal = (name: string, group: Group): Invocation => ({
  name,
  prepare: (trial) => {
    const host = chooseVictim(trial, group);
    return ['node', 'remove', host, ...(host in trial.memory.off ? ['--gone'] : [])];
  },
});

const replacement = (name: string, group: Group): Invocation => ({
  name,
  prepare: async (trial) => ({ args: await trial.replace(chooseVictim(trial, group)), isLasting: true }),
});

const oneOfEachRole = ({ site }: Trial): Args =>
  [...new Set([site.masters[0], site.members[0], site.worker])].flatMap((host) => ['--node', host]);

const moveEtcd: Invocation = {
  name: 'move-etcd',
  prepare: ({ site }) => ['etcd', 'move', '-b', site.bundles.deployed],
  stopsAt: ['retire-etcd-member'],
};

/** Every operation needs an entry: the type and `pairs.test.ts` see to that. */
export const invocationsByOperation: Readonly<Record<Exclude<RunOperation, 'app'>, readonly [Invocation, ...Invocation[]]>> = {
  'back-up': [adoptedToo(command('backup', 'backup'))],
  'change-endpoint': [
    { name: 'move-vip', prepare: moveVip, stopsAt: ['update-system-addresses'] },
    { name: 'move-vip-keeping-old', prepare: async (trial) => [...(await moveVip(trial)), '--keep-old-endpoint'], onlyAfter: [] },
  ],
  defrag: [adoptedToo(command('defrag', 'etcd', 'defrag'))],
  deploy: [
    {
      name: 'change-hardening',
      prepare: (trial) => trial.apply((spec) => ({ ...spec, hardening: spec.hardening === 'strict' ? 'standard' : 'strict' })),
    },
    { name: 'add-worker', prepare: (trial) => trial.addNode(trial.site.spare) },
  ],
  drill: [command('drill', 'drill', '--fault', 'api-server')],
  'extend-ca': [adoptedToo(command('extend-ca', 'certs', 'extend-ca'))],
  leave: [
    removal('remove-master', 'masters'),
    replacement('replace-master', 'masters'),
    onEtcdHosts(removal('remove-member', 'members')),
    onEtcdHosts(replacement('replace-member', 'members')),
  ],
  move: [{ name: 'relocate', prepare: relocate, stopsAt: ['recover-etcd'] }],
  'move-etcd': [moveEtcd],
  'move-nodes': [
    { name: 'move-master', prepare: (trial) => moveHost(trial, 'masters') },
    onEtcdHosts({ name: 'move-member', prepare: (trial) => moveHost(trial, 'members') }),
  ],
  'node-maintenance': [
    { name: 'drain', adopted: 'too', prepare: ({ site }) => ['node', 'drain', site.worker] },
    {
      name: 'uncordon',
      adopted: 'too',
      before: (trial) => trial.expectSuccess(['node', 'drain', trial.site.worker]),
      prepare: ({ site }) => ['node', 'uncordon', site.worker],
    },
  ],
  patch: [
    {
      name: 'patch',
      simulatedOnly: true,
      prepare: (trial) => ['patch', '-b', trial.site.bundles.next, ...oneOfEachRole(trial)],
    },
  ],
  reboot: [{ name: 'reboot', adopted: 'too', prepare: (trial) => ['reboot', ...oneOfEachRole(trial)] }],
  release: [adoptedOnly('release', 'adopt', '--release')],
  renew: [adoptedToo(command('renew', 'certs', 'renew'))],
  repair: [
    {
      name: 'repair',
      before: ({ site }) => site.writeFile(site.masters[0], `${layout.staticPods}/kube-scheduler.yaml`),
      prepare: () => ['repair'],
    },
    onEtcdHosts({
      name: 'repair-member',
      before: async ({ site }) => {
        const [, host] = site.members;
        await site.powerOff(host);
        await site.writeFile(host, '/var/lib/etcd/member/snap/db', 'garbage');
        await site.powerOn(host);
        await site.settle();
      },
      prepare: () => ['repair'],
      onlyAfter: [],
    }),
  ],
  reset: [{ name: 'reset', prepare: resetAll }],
  restore: [
    { name: 'restore', adopted: 'too', prepare: restore },
    {
      name: 'roll-back',
      before: (trial) => trial.expectSuccess(upgrade(trial)),
      prepare: async (trial) => [...(await restore(trial)), '-b', trial.site.bundles.deployed],
      onlyAfter: ['upgrade', 'roll-back'],
    },
  ],
  'rotate-ca': [
    rotation('trust'),
    rotation('switch', 'trust'),
    rotation('drop', 'trust', 'switch'),
    rotation('switch-back', 'trust', 'switch'),
    rotation('undo', 'trust'),
  ],
  'schedule-backup': [adoptedOnly('schedule-backup', 'adopt', '--schedule-backup', '6h')],
  'shut-down': [command('shutdown', 'shutdown')],
  'stage-upgrade': [{ name: 'stage', prepare: (trial) => upgrade(trial, '--stage') }],
  start: [{ ...command('start', 'start'), before: after(['shutdown']) }],
  'undo-restore': [{ ...adoptedOnly('undo-restore', 'restore', '--undo'), needsUnfinished: true }],
  'unstage-upgrade': [
    { ...command('unstage', 'upgrade', '--unstage'), before: (trial) => trial.expectSuccess(upgrade(trial, '--stage')) },
  ],
  upgrade: [{ name: 'upgrade', prepare: (trial) => upgrade(trial) }],
  verify: [command('verify', 'verify')],
};

const invocations: readonly Invocation[] = Object.values(invocationsByOperation).flat();

const existsOn =
  (topology: Topology) =>
  ({ adopted, needsEtcdHosts }: Invocation): boolean =>
    topology === 'adopted' ? adopted !== undefined : adopted !== 'only' && (!needsEtcdHosts || hasEtcdHosts(topology));

export const invocationsOn = (topology: Topology): Invocation[] => invocations.filter(existsOn(topology));

const restoredOnOne = (name: string, group: Group): Invocation => ({
  name,
  before: async (trial) => {
    for (const host of trial.site[group].slice(1)) await trial.loseHost(host, 'returns');
    await trial.site.settle();
  },
  prepare: restore,
});

const diedInTransit = (name: string, group: Group): Invocation => ({
  name,
  before: (trial) => trial.loseHost(trial.site[group].at(-1) ?? assert.fail(group), 'dead'),
  prepare: async (trial) => {
    const prepared = await relocate(trial);
    return 'args' in prepared ? prepared.args : assert.fail('the hosts are in another network already');
  },
});

/** Accidents that no single operation leads to. Each is the first of a pair, and is not stopped. */
export const situations: readonly Invocation[] = [
  restoredOnOne('restored-on-one-master', 'masters'),
  diedInTransit('master-died-in-transit', 'masters'),
  onEtcdHosts(restoredOnOne('restored-on-one-member', 'members')),
  onEtcdHosts(diedInTransit('member-died-in-transit', 'members')),
  onEtcdHosts({
    name: 'restored-from-survivor',
    before: async (trial) => {
      for (const host of trial.site.members.slice(0, 2)) await trial.loseHost(host, 'dead');
      await trial.site.settle();
    },
    prepare: async (trial) => ['restore', '--confirm', (await trial.spec()).name],
  }),
  {
    name: 'deployed-anew-after-rotation',
    before: async (trial) => after(...['trust', 'switch', 'drop'].map(rotate), await resetAll(trial))(trial),
    prepare: async (trial) => ['apply', '-b', await trial.bundle()],
  },
];

/** Only `etcd-moving` has members to move, and it differs from `etcd-hosts` in nothing else. */
export const firstsOn = (topology: Topology): Invocation[] =>
  topology === 'etcd-moving'
    ? [moveEtcd]
    : [...situations, ...invocations].filter(existsOn(topology)).filter((one) => one !== moveEtcd && !one.needsUnfinished);

export const findInvocation = (name: string): Invocation =>
  [...invocations, ...situations].find((one) => one.name === name) ?? assert.fail(`no invocation or situation ${name}`);
