import { dualStackNotice, notice } from '../../../shared/reports/classic/site.ts';
import { exportClassic } from '../../engine/use-cases/export.ts';
import { readSpec } from '../../engine/use-cases/workspaces.ts';
import { missingArgumentError } from '../arguments.ts';
import { exit } from '../exit.ts';
import type { Command } from './command.ts';

/** `barque classic`: writes a guide to installing Kubernetes 1.10 by hand on the nodes of a spec. Contacts no host. */
export const classic: Command = async ({ arguments: { file, to }, console }) => {
  if (file === undefined || to === undefined) throw missingArgumentError('-f SPEC --to DIR', '-f 配置 --to 目录');
  const { spec } = await readSpec(file);
  // the refusal that follows names only the setting
  if (spec.network.dualStack === true) console.note(dualStackNotice[console.language]);
  console.print(`${await exportClassic(spec, to)}\n`);
  console.note(notice[console.language]);
  return exit.success;
};
