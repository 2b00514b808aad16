import { setMaxListeners } from 'node:events';
import { parseArgs } from 'node:util';
import { defaultVersion, findRelease } from '../../shared/catalog/releases.ts';
import { installMissing, findMissingNeeds, installNeeds } from './needs.ts';
import { secretsFile, sshArgv } from './access.ts';
import { trait } from './awkward.ts';
import { inLabInteractive } from './network.ts';
import { bundle } from './bundle/bundle.ts';
import { kit } from './kit/kit.ts';
import { cut, down, list, mend, move, off, on, shape, up } from './nodes.ts';
import { labFromEnvironment, type Lab } from './settings.ts';
import { labSpecYaml } from './spec.ts';
import { findLabNode, readState } from './state.ts';
import { networks, newNetwork, nodeImage, type NodeImage } from './topology.ts';

const usage = `npm run lab -- <verb>
  needs                                                what this machine lacks; installs what Debian has
  up [--masters 3] [--workers 1] [--cards 1|2] [--bare] [--image w1=vm] [--without TRAIT]   starts nodes m1.., w1..
  down                                                 removes them
  list                                                 the nodes and whether they run
  ssh NODE [CMD...]                                    a shell, or a command, as root
  exec CMD...                                          a command on this machine, in the nodes' network
  off NODE | on NODE                                   power
  move [--to 10.79.0|10.77.0] [--swap m1,m2]           cuts the power, and boots all nodes with new addresses
  cut NODE | mend NODE                                 cables
  shape [--rate 200mbit] [--delay 20ms] | --off        a slow line to every node
  spec [--as ops|root] [--kubernetes ${defaultVersion}] [--etcd external|stacked] [--card 1|2]   a cluster.yaml for these nodes
  kit [--kubernetes ${defaultVersion}]                            builds the programs that a cluster runs
  bundle [--kubernetes ${defaultVersion}]                         makes a bundle of them and prints its path
  outdated                                             the scenarios that have not passed since the code that they cover changed
  secrets                                              the path of the secrets file that the spec names`;

class UsageError extends Error {}

const abort = new AbortController();
for (const name of ['SIGINT', 'SIGTERM'] as const) process.once(name, () => abort.abort(new Error(`ended by ${name}`)));
const { signal } = abort;
setMaxListeners(0, signal);
const say = (text: string): void => void process.stdout.write(`${text}\n`);

function parseChoice<T extends string>(name: string, value: string | undefined, allowed: readonly T[]): T {
  const found = value === undefined ? allowed[0] : allowed.find((one) => one === value);
  if (found === undefined) throw new UsageError(`--${name}: '${value ?? ''}' is none of ${allowed.join(', ')}`);
  return found;
}
function parseCount(name: string, value: string | undefined, fallback: number): number {
  if (value !== undefined && !/^\d{1,3}$/.test(value)) throw new UsageError(`--${name}: '${value}' is no number`);
  return Number(value ?? fallback);
}
function singleArgument(args: readonly string[], what: string): string {
  const [one, ...more] = args;
  if (one === undefined || more.length) throw new UsageError(`give ${what}`);
  return one;
}
const options = (args: string[], ...names: string[]) => {
  const strings = Object.fromEntries(names.map((name) => [name, { type: 'string' as const }]));
  return parseArgs({ args, options: strings }).values;
};
function parseVersion(value = defaultVersion): string {
  if (!findRelease(value)) throw new UsageError(`--kubernetes: the catalogue does not have '${value}'`);
  return value;
}
function parseImage(value: string): [string, NodeImage] {
  const [node = '', image = ''] = value.split('=');
  return [node, parseChoice('image', image, nodeImage.options)];
}
const printError = (line: string): void => void process.stderr.write(`${line}\n`);
const parseNic = (value: string | undefined): 1 | 2 => (parseChoice('card', value, ['1', '2']) === '1' ? 1 : 2);

const createCommands = (lab: Lab): Record<string, (args: string[]) => Promise<number>> => ({
  needs: async () => {
    const stillMissing = await installMissing(await findMissingNeeds(), signal);
    for (const need of stillMissing) say(`${need.what} is missing (for ${need.for === 'kit' ? 'building the kit' : 'nodes'})`);
    return stillMissing.length ? 1 : 0;
  },
  outdated: async () => {
    const [{ findOutdatedReason }, { readResults }, { estimateSeconds }, { forRelease, rotating }] = await Promise.all([
      import('./covered.ts'),
      import('./results.ts'),
      import('./round.ts'),
      import('./scenarios/all.ts'),
    ]);
    const results = readResults();
    const scenarios = [...rotating, ...forRelease];
    const found = scenarios.flatMap((scenario) => {
      const { name } = scenario;
      const reason = findOutdatedReason(name, results[name]);
      return reason === undefined ? [] : [{ name, reason, minutes: Math.ceil(estimateSeconds(scenario, results) / 60) }];
    });
    for (const { name, reason, minutes } of found) say(`${name.padEnd(34)} ${String(minutes).padStart(3)} min  ${reason}`);
    say(
      `${found.length} of ${scenarios.length} are outdated, ${found.reduce((sum, { minutes }) => sum + minutes, 0)} min in all`,
    );
    return found.length > 0 ? 1 : 0;
  },
  up: async (args) => {
    const { values } = parseArgs({
      args,
      options: {
        masters: { type: 'string' },
        workers: { type: 'string' },
        cards: { type: 'string' },
        bare: { type: 'boolean' },
        image: { type: 'string', multiple: true },
        without: { type: 'string', multiple: true },
      },
    });
    await installNeeds(['nodes'], signal);
    const nodes = await up(lab, {
      masters: parseCount('masters', values.masters, 3),
      workers: parseCount('workers', values.workers, 1),
      cards: parseNic(values.cards),
      bare: values.bare ?? false,
      images: Object.fromEntries((values.image ?? []).map(parseImage)),
      without: (values.without ?? []).map((name) => parseChoice('without', name, trait.options)),
      signal,
      tell: printError,
    });
    for (const node of nodes) say(`${node.name} ${node.addresses.join(' ')}`);
    return 0;
  },
  down: async () => down(lab, printError).then(() => 0),
  list: async () => {
    for (const node of await list(lab))
      say(`${node.name} ${node.role} ${node.addresses.join(',')} ${node.running ? 'on' : 'off'}`);
    return 0;
  },
  ssh: async ([name, ...command]) =>
    inLabInteractive(lab, [...sshArgv(lab, await findLabNode(lab, name ?? '')), ...command], { signal }),
  exec: async (command) => {
    if (!command.length) throw new UsageError('give a command');
    await readState(lab);
    return await inLabInteractive(lab, command, { signal });
  },
  off: async (args) => off(lab, singleArgument(args, 'a node')).then(() => 0),
  on: async (args) => on(lab, singleArgument(args, 'a node'), { signal, tell: printError }).then(() => 0),
  move: async (args) => {
    const values = options(args, 'to', 'swap');
    const network = parseChoice('to', values['to'], [newNetwork, networks[0]]);
    for (const node of await move(lab, { network, swap: values['swap']?.split(','), signal, tell: printError }))
      say(`${node.name} ${node.addresses.join(' ')}`);
    return 0;
  },
  cut: async (args) => cut(lab, singleArgument(args, 'a node')).then(() => 0),
  mend: async (args) => mend(lab, singleArgument(args, 'a node')).then(() => 0),
  shape: async (args) => {
    const { values } = parseArgs({
      args,
      options: { rate: { type: 'string' }, delay: { type: 'string' }, off: { type: 'boolean' } },
    });
    const { rate, delay } = values;
    if (!values.off && !rate && !delay) throw new UsageError('give --rate, --delay or --off');
    await shape(lab, values.off ? undefined : { rate, delay });
    return 0;
  },
  spec: async (args) => {
    const values = options(args, 'as', 'kubernetes', 'etcd', 'card');
    const yaml = labSpecYaml((await readState(lab)).nodes, {
      as: parseChoice('as', values['as'], ['ops', 'root']),
      kubernetes: parseVersion(values['kubernetes']),
      etcd: parseChoice('etcd', values['etcd'], ['external', 'stacked']),
      card: parseNic(values['card']),
    });
    process.stdout.write(yaml);
    return 0;
  },
  kit: async (args) => {
    const values = options(args, 'kubernetes');
    await installNeeds(['kit'], signal);
    for (const path of (await kit(lab, parseVersion(values['kubernetes']), printError, signal)).values()) say(path);
    return 0;
  },
  bundle: async (args) => {
    const values = options(args, 'kubernetes');
    await installNeeds(['kit', 'nodes'], signal);
    say(await bundle(lab, parseVersion(values['kubernetes']), printError, signal));
    return 0;
  },
  secrets: async () => {
    say(await secretsFile(lab));
    return 0;
  },
});

async function main([name = '', ...args]: string[]): Promise<number> {
  try {
    const commands = createCommands(labFromEnvironment());
    const handler = Object.hasOwn(commands, name) ? commands[name] : undefined;
    if (!handler) throw new UsageError(name ? `no verb '${name}'` : 'give a verb');
    return await handler(args);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const isUsageError = error instanceof UsageError || ('code' in error && String(error.code).startsWith('ERR_PARSE_ARGS'));
    process.stderr.write(`lab: ${error.message}\n${isUsageError ? `${usage}\n` : ''}`);
    return isUsageError ? 2 : 1;
  }
}
process.exitCode = await main(process.argv.slice(2));
