import { warning } from '../../../shared/preflight/check.ts';
import { etcdWarnings, isHealthy } from '../../../shared/cluster/status.ts';
import { clusterStatus } from '../../engine/use-cases/status.ts';
import { exit } from '../exit.ts';
import { openSession } from '../session.ts';
import { statusLineOf } from '../status-json.ts';
import { statusText } from '../status-text.ts';
import type { Command } from './command.ts';
import { jsonLine } from '../json-lines.ts';

/** `barque status`: shows the state of the cluster, also if some hosts are offline. Exit code 1 if anything is wrong. */
export const status: Command = async ({ arguments: given, console, signal }) => {
  const found = await clusterStatus(await openSession(given, console, false, signal), signal);
  if (given.json) console.print(jsonLine(statusLineOf(found)));
  else {
    console.print(statusText(found, console.language));
    console.warnings(etcdWarnings(found).map((one) => ({ check: 'status', ...warning(one) })));
  }
  console.problems(found.problems);
  return isHealthy(found) ? exit.success : exit.failed;
};
