import { setMaxListeners } from 'node:events';
import { appendFileSync, mkdirSync, rmSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { down, inLab, type Lab, labSpec, list, onNode } from './lab.ts';
import { runScenario, say } from './play.ts';
import { program, takeRecentInvocations } from './scenarios/barque.ts';
import { deploy, expectSuccess } from './scenarios/deploy.ts';
import { waitForHealthyStatus } from './scenarios/health/status.ts';
import { createOperator } from './scenarios/operator.ts';
import type { Cluster } from './scenarios/verify-cluster.ts';
import { openStage } from './scenarios/stage.ts';
import type { LabDriver } from './sequence.ts';

const logs = join(import.meta.dirname, '../../coverage/lab');

/** The file with a scenario's output and, after a failure, its diagnostics. */
export const logFile = (name: string): string => join(logs, `${name.replace('/', '.')}.log`);

/** Runs scenarios on real nodes. */
export function labDriver(
  lab: Lab,
  { keep, signal }: { readonly keep: boolean; readonly signal: AbortSignal },
): LabDriver<Cluster> {
  const directories: string[] = [];
  const directory = async (): Promise<string> => {
    const path = await mkdtemp(join(tmpdir(), 'barque-lab-'));
    directories.push(path);
    return path;
  };
  return {
    run: async (scenario) => {
      const file = logFile(scenario.name);
      mkdirSync(logs, { recursive: true });
      rmSync(file, { force: true });
      takeRecentInvocations();
      const log = (text: string) => appendFileSync(file, `${text}\n`);
      const onFailure = async () => {
        log(await collectEvidence(lab));
        say(`  evidence: ${file}`);
      };
      const print = (line: string) => {
        say(line);
        log(line);
      };
      return runScenario(scenario, { keep, signal, onFailure, print });
    },
    deploy: (stage, etcd) => deploy({ ...stage, directory }, { etcd }),
    bind: (stage, cluster) => ({ ...cluster, operator: createOperator(stage, cluster.operator) }),
    isHealthy: async ({ nodes, topology, operator: previousOperator }) => {
      const timeout = AbortSignal.timeout(180_000);
      const stage = openStage(AbortSignal.any([signal, timeout]), say);
      const operator = createOperator(stage, previousOperator);
      await stage
        .check('the shared cluster is healthy, and has the standard spec', async () => {
          await waitForHealthyStatus(stage, operator, 60);
          await operator.writeSpec(labSpec(nodes, { etcd: topology }));
          await expectSuccess(operator.run('apply'));
        })
        .catch(() => undefined);
      return stage.failures().length === 0 && !timeout.aborted;
    },
    clear: async () => {
      // processes that are still ending may keep a directory busy
      await down(lab).catch(() => down(lab));
      await Promise.all(directories.splice(0).map((path) => rm(path, { recursive: true, force: true })));
    },
  };
}

/** The end of the output of Barque's latest commands, `barque status`, and the running nodes' journals and etcd logs. */
async function collectEvidence(lab: Lab): Promise<string> {
  const signal = AbortSignal.timeout(45_000);
  setMaxListeners(0, signal);
  const section = async (title: string, text: Promise<string>) => `\n==== ${title}\n${await text.catch(String)}`;
  const latest = takeRecentInvocations();
  const args = latest.at(-1)?.args ?? [];
  const access = ['-w', '--secrets', '--passphrase'].flatMap((flag) =>
    args.includes(flag) ? [flag, args[args.indexOf(flag) + 1] ?? ''] : [],
  );
  const status = ['sh', '-c', '"$@" 2>&1; echo "exit status $?"', 'sh', process.execPath, program, 'status', ...access, '--yes'];
  const nodes = (await list(lab).catch(() => [])).filter(({ running }) => running);
  const journal = 'systemctl --failed --no-legend; journalctl --no-pager -n 60 -u kubelet -u "barque-*"';
  // the journal lacks a stacked member's log; these lines say when and why it lost a peer
  const peers = `cat /var/log/pods/kube-system_etcd-*/etcd/*.log 2>/dev/null |
    grep -E 'peer became|on peer endpoint|switched to configuration|saved snapshot|(elected|lost) leader|received signal' | sort | tail -n 80`;
  const sections = await Promise.all([
    ...latest.map((one) => section(`barque ${one.args.join(' ')}`, Promise.resolve(one.output))),
    ...(access.length === 0 ? [] : [section('barque status', inLab(lab, [...status, '--details'], { signal }))]),
    ...nodes.map(({ name }) => section(`journal of ${name}`, onNode(lab, name, journal, { signal }))),
    ...nodes.map(({ name }) => section(`etcd's peers on ${name}`, onNode(lab, name, peers, { signal }))),
  ]);
  return sections.join('\n');
}
