import { quotedForLocalShell } from '../../../shared/model/text/shell-quoting.ts';
import { formatInventory } from '../../../shared/needs/inventory.ts';
import { diagnoseBundle, probeHosts, readInventory } from '../../engine/use-cases/probe.ts';
import { missingArgumentError } from '../arguments.ts';
import { exit } from '../exit.ts';
import { loadSpecFromArgs, openSession } from '../session.ts';
import type { Command } from './command.ts';
import { jsonLine } from '../json-lines.ts';

const messages = {
  en: {
    written: (path: string, hosts: number) =>
      `${path}: describes ${hosts} hosts. On a machine with internet access, run: barque bundle build --for ${quotedForLocalShell(path)} -o site.barque`,
    complete: 'The bundle has everything that these hosts need.',
    remedy: 'This command builds a complete bundle:',
  },
  zh: {
    written: (path: string, hosts: number) =>
      `${path}：${hosts} 台主机的信息。在有互联网的一侧执行：barque bundle build --for ${quotedForLocalShell(path)} -o site.barque`,
    complete: '离线包包含这些主机所需的全部内容。',
    remedy: '以下命令可制作满足要求的离线包：',
  },
};

/** `barque probe`: writes the properties of the hosts into a file for building a bundle. Changes nothing on them. */
export const probe: Command = async ({ arguments: args, console, signal }) => {
  const inventory = await probeHosts(await openSession(args, console, true, signal), args.to, signal, args.patches);
  if (args.json) console.print(jsonLine({ type: 'inventory', ...inventory }));
  else
    console.print(
      args.to === undefined
        ? formatInventory(inventory)
        : `${messages[console.language].written(args.to, inventory.hosts.length)}\n`,
    );
  return exit.success;
};

/**
 * `barque doctor`: checks whether a bundle can install a spec on these hosts, which are probed or described by an inventory file.
 */
export const doctor: Command = async ({ arguments: args, console, signal }) => {
  if (args.bundle === undefined) throw missingArgumentError('-b BUNDLE', '-b 离线包');
  const probeSpecHosts = async () => {
    const session = await openSession(args, console, true, signal);
    return { spec: session.spec, inventory: await probeHosts(session, undefined, signal) };
  };
  const target =
    args.inventory === undefined
      ? await probeSpecHosts()
      : { spec: await loadSpecFromArgs(args), inventory: await readInventory(args.inventory) };
  const { problems, remedy } = await diagnoseBundle(args.bundle, target, signal);
  if (args.json) console.print(jsonLine({ type: 'doctor', problems, remedy }));
  else if (problems.length === 0) console.print(`${messages[console.language].complete}\n`);
  else {
    console.problems(problems);
    console.print(`${messages[console.language].remedy}\n  ${remedy}\n`);
  }
  return problems.length === 0 ? exit.success : exit.refused;
};
