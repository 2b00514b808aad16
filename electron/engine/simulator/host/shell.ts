import { swapScript } from '../../../../shared/model/swap.ts';
import { firewallPaths } from '../../../../shared/components/firewall/resources.ts';
import { execute } from '../program/execute.ts';
import type { Call, Program } from '../program/program.ts';

/** The script that opens a host's firewall for the cluster's traffic; with `check` it only tests that all rules are present. */
const openFirewall: Program = ({ argv, machine }) => {
  const rules = (machine.files.text(firewallPaths.rules) ?? '').split('\n').filter((line) => line !== '');
  if (argv.at(-1) === 'check') return rules.every((rule) => machine.firewallRules.includes(rule)) ? 0 : 1;
  machine.firewallRules = rules;
  machine.touch();
  return 0;
};

/** The parameter expansions that scripts use: `$0`, its directory and its base name. */
const expansions: readonly (readonly [string, (arg0: string) => string])[] = [
  ['${0##*/}', (arg0) => arg0.slice(arg0.lastIndexOf('/') + 1)],
  ['${0%/*}', (arg0) => arg0.slice(0, arg0.lastIndexOf('/'))],
  ['$0', (arg0) => arg0],
];

/**
 * The simulated `sh`. It runs the firewall script, or `sh -c SCRIPT NAME ARGUMENT...`, where SCRIPT is commands joined by `&&`.
 * A command consists of plain or double-quoted words; it may begin with `!`, and end with `| grep [-E] PATTERN` or `| tail -n COUNT`.
 */
export const sh: Program = async (call) => {
  if (call.argv[1] === firewallPaths.script) return openFirewall(call);
  // simulated hosts have swap only in /etc/fstab
  if (call.argv[2] === swapScript) return 0;
  const [, , script = '', arg0 = '', ...args] = call.argv;
  const expand = (word: string) =>
    expansions.reduce((text, [pattern, expansion]) => text.replaceAll(pattern, expansion(arg0)), word);
  for (const command of script.split('&&')) {
    const words = [...command.matchAll(/"([^"]*)"|([^\s"]+)/g)].map(([, quoted, plain = '']) => quoted ?? plain);
    const argv = words.flatMap((word) => (word === '$@' ? args : [expand(word)]));
    const status = await (argv[0] === '!'
      ? runPipeline({ ...call, argv: argv.slice(1) }).then((inner) => Number(inner === 0))
      : runPipeline({ ...call, argv }));
    if (status !== 0) return status;
  }
  return 0;
};

async function runPipeline(call: Call): Promise<number> {
  const pipe = call.argv.indexOf('|');
  if (pipe < 0) return execute(call);
  const [filter, argument = ''] = [call.argv[pipe + 1], call.argv.at(-1)];
  let output = '';
  await execute({ ...call, argv: call.argv.slice(0, pipe), print: (text) => void (output += text.toString()) });
  if (filter === 'tail') {
    call.print(
      output
        .split(/(?<=\n)/)
        .slice(-Number(argument))
        .join(''),
    );
    return 0;
  }
  const lines = output.split('\n').filter((line) => new RegExp(argument).test(line));
  for (const line of lines) call.print(`${line}\n`);
  return lines.length > 0 ? 0 : 1;
}
