import assert from 'node:assert/strict';
import { nodeAddressOf } from '../../../electron/engine/cluster/record.ts';
import { layout } from '../../../shared/model/layout.ts';
import type { RunOperation } from '../../../shared/operations/requests.ts';
import type { Args, Trial } from './trial.ts';
import type { Topology } from './cases.ts';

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
}

const command = (name: string, ...args: Args): Invocation => ({ name, prepare: () => args });
const adoptedToo = (invocation: Invocation): Invocation => ({ ...invocation, adopted: 'too' });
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

async function moveMaster(trial: Trial): Promise<Args | Prepared> {
  const { site, memory } = trial;
  const [, master] = site.masters;
  // one move at a time, and only of a host that runs
  if (memory.move !== undefined || master in memory.off) return memory.move ?? ['move'];
  const from = nodeAddressOf(await site.describeHost(master));
  const readdress = (address: string) => site.readdress(master, address, false).then(site.settle);
  await readdress(otherAddress(from));
  const args = ['move', await trial.writeInput('addresses.txt', `${master} ${otherAddress(from)}\n`)];
  memory.move = args;
  return { args, undo: () => readdress(from).then(() => void (memory.move = undefined)) };
}

const moveVip = async (trial: Trial): Promise<Args> => ['move', '--vip', otherAddress((await trial.spec()).endpoint.address)];

/** The master that is off, if there is one: losing a second would cost the quorum. */
const chooseVictim = ({ site, memory }: Trial): string => site.masters.find((host) => host in memory.off) ?? site.masters[1];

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
    {
      name: 'remove-master',
      prepare: (trial) => {
        const master = chooseVictim(trial);
        return ['node', 'remove', master, ...(master in trial.memory.off ? ['--gone'] : [])];
      },
    },
    { name: 'replace-master', prepare: async (trial) => ({ args: await trial.replace(chooseVictim(trial)), isLasting: true }) },
  ],
  move: [{ name: 'relocate', prepare: relocate, stopsAt: ['recover-etcd'] }],
  'move-etcd': [{ name: 'move-etcd', prepare: ({ site }) => ['etcd', 'move', '-b', site.bundles.deployed] }],
  'move-nodes': [{ name: 'move-master', prepare: moveMaster }],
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
      prepare: ({ site }) => ['patch', '-b', site.bundles.next, '--node', site.masters[0], '--node', site.worker],
    },
  ],
  reboot: [
    { name: 'reboot', adopted: 'too', prepare: ({ site }) => ['reboot', '--node', site.masters[0], '--node', site.worker] },
  ],
  release: [adoptedOnly('release', 'adopt', '--release')],
  renew: [adoptedToo(command('renew', 'certs', 'renew'))],
  repair: [
    {
      name: 'repair',
      before: ({ site }) => site.writeFile(site.masters[0], `${layout.staticPods}/kube-scheduler.yaml`),
      prepare: () => ['repair'],
    },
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

export const invocationsOn = (topology: Topology): Invocation[] =>
  invocations.filter(({ adopted }) => (topology === 'adopted' ? adopted !== undefined : adopted !== 'only'));

/** Accidents that no single operation leads to. Each is the first of a pair, and is not stopped. */
export const situations: readonly Invocation[] = [
  {
    name: 'restored-on-one-master',
    before: async (trial) => {
      for (const master of trial.site.masters.slice(1)) await trial.loseHost(master, 'returns');
      await trial.site.settle();
    },
    prepare: restore,
  },
  {
    name: 'master-died-in-transit',
    before: (trial) => trial.loseHost(trial.site.masters[2], 'dead'),
    prepare: async (trial) => {
      const prepared = await relocate(trial);
      return 'args' in prepared ? prepared.args : assert.fail('the hosts are in another network already');
    },
  },
  {
    name: 'deployed-anew-after-rotation',
    before: async (trial) => after(...['trust', 'switch', 'drop'].map(rotate), await resetAll(trial))(trial),
    prepare: async (trial) => ['apply', '-b', await trial.bundle()],
  },
];

export const findInvocation = (name: string): Invocation =>
  [...invocations, ...situations].find((one) => one.name === name) ?? assert.fail(`no invocation or situation ${name}`);
