import { firewallPaths } from '../../../../shared/components/firewall/opened.ts';
import type { Program } from '../program/program.ts';

/** The script that lets the cluster's traffic through a host's firewall; with `check` it only says whether all of it is let through. */
export const openFirewall: Program = ({ argv, machine }) => {
  const rules = (machine.files.text(firewallPaths.rules) ?? '').split('\n').filter((line) => line !== '');
  if (argv.at(-1) === 'check') return rules.every((rule) => machine.opened.includes(rule)) ? 0 : 1;
  machine.opened = rules;
  machine.touch();
  return 0;
};
