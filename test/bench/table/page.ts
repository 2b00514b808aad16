import { samplePeriodMs } from '../cpu-usage.ts';
import { saturatedShare } from '../critical-path.ts';
import { busyShare } from '../idle.ts';
import { median, seconds } from '../figures.ts';
import { type Figure, nameOf, type Result, type Tool, tools } from './part.ts';
import { parts } from './parts.ts';

type Results = Readonly<Record<string, Result>>;

/** Barque's maximum duration: in seconds, or as a multiple of another tool's figure. */
interface Goal {
  readonly limit: number;
  readonly times?: readonly [Tool, Figure, label: string];
}

type Row = readonly [Figure, what: string, goal?: Goal];

const ofRelease = (figure: Figure, what: string, limit: number): Row => [
  figure,
  what,
  { limit, times: ['release', figure, '0.5.0'] },
];
const idle = (figure: Figure): Row => [figure, '… of which no host was busy'];

const rows: readonly Row[] = [
  ['deploy', 'Deploy three masters and a worker', { limit: 0.7, times: ['script', 'deploy', 'the script'] }],
  ['deploy-and-tests', 'The same, with all tests of the new cluster'],
  ['critical-path', 'Critical path of the deployment (estimated)'],
  ...['m1', 'm2', 'm3', 'w1', 'operator'].map((host) => [`cpu-${host}`, `Processor time of the deployment: ${host}`] as const),
  ofRelease('deploy-stacked', 'Deploy them with stacked etcd, with all tests', 1),
  ofRelease('status-stacked', '`barque status` of that cluster', 0.4),
  ['status-delayed', '… with 50 ms of delay'],
  ofRelease('again-stacked', 'Apply again, with nothing to do', 0.4),
  ['again-delayed', '… with 50 ms of delay'],
  ['renew', 'Renew all certificates'],
  idle('idle-renew'),
  ['restore', 'Restore a backup'],
  idle('idle-restore'),
  ['restore-downtime', '… of which a client could not write'],
  ['upgrade', 'Upgrade from 1.36.8 to 1.37.3, and etcd from 3.6 to 3.7'],
  idle('idle-upgrade'),
  ['ca-phase', 'The phase `trust` of a CA rotation'],
  idle('idle-ca-phase'),
  ['steps', 'Sixty steps with nothing to do, on each of four nodes', { limit: 1 }],
  ['one-fast', 'Send 400 MB to one node', { limit: 1 / 0.9, times: ['script', 'one-fast', 'scp'] }],
  ['one-slow', 'The same over a line of 200 Mbit/s'],
  ['eight-slow', 'The same over that line to eight nodes', { limit: 1.3, times: ['script', 'one-slow', 'scp to one node'] }],
  ['plan-new', 'Plan a cluster of 1,000 nodes', { limit: 1 }],
  ['plan-join', 'Check and plan the join of the 1,000th node', { limit: 1 }],
  ['command', 'Start the command line'],
  ['browser', 'From `barque web` to the first paint in an open browser', { limit: 3 }],
  ['window', 'From starting the desktop application to its first paint', { limit: 1 }],
];

const findRuns = (results: Results, tool: Tool, figure: Figure): readonly number[] =>
  Object.entries(results).flatMap(([name, { figures }]) => (name.endsWith(`:${tool}`) ? (figures[figure] ?? []) : []));

function formatCell(runs: readonly number[]): string {
  if (runs.length === 0) return '';
  return `${seconds(median(runs))} (${runs.length === 1 ? 'one run' : `median of ${runs.length}`})`;
}

function formatVerdict(results: Results, figure: Figure, { limit, times }: Goal): string {
  const goal = times ? `${limit.toFixed(2)} times ${times[2]}` : `${limit} s`;
  const [own, reference] = [findRuns(results, 'barque', figure), times ? median(findRuns(results, times[0], times[1])) : 1];
  const measured = median(own) / reference;
  if (Number.isNaN(measured)) return `${goal}: not measured`;
  const verdict = measured > limit ? '**missed**' : Math.max(...own) / reference > limit ? 'met, but not in every run' : 'met';
  return `${goal}: ${verdict}${times ? `, ${measured.toFixed(2)}` : ''}`;
}

/** Renders docs/performance.md. */
export function renderPerformancePage(results: Results): string {
  const figures = rows.map(([figure, what, goal]) => [
    what,
    ...tools.map((tool) => formatCell(findRuns(results, tool, figure))),
    goal ? formatVerdict(results, figure, goal) : '',
  ]);
  const origins = parts.map(nameOf).map((name) => {
    const { commit = '', date = '', machine = '' } = results[name] ?? {};
    return [`\`${name}\``, commit, date, machine];
  });
  const lines = (table: readonly (readonly string[])[]) => table.map((cells) => `| ${cells.join(' | ')} |`).join('\n');
  return `# Performance

\`npm run bench -- table\` measures all of this and writes this page. Each figure says whether it is a median or comes from one run. One run
does not show how much a time varies, so a goal that is judged by it is uncertain. An empty cell was not measured, or the tool has nothing like it.

| | Barque | script, ssh, scp | Barque 0.5.0 | goal for Barque: at most |
|---|--:|--:|--:|---|
${lines(figures)}

## What is compared

- All nodes are containers of [the lab](../test/lab/README.md), and share the processors with each other and with the tool. So work on the
  nodes counts more than on a site, and round trips count less.
- Barque and the script deploy the same programs, images and Flannel manifest, with external etcd, on new nodes. The time ends when the tool has seen the
  system's pods Ready, and an observer outside has too.
- [The script](../test/bench/straight-line) works in parallel, checks nothing and cannot run twice. Its sixty steps are sixty commands over an
  open connection.
- The operations run one after the other on a new cluster with three masters, stacked etcd and a worker, as a user with sudo. The restore's downtime is
  what a client sees that writes ten times a second. The delay is added to all that Barque sends over SSH.
- Barque also verifies the bundle, checks the hosts and their connections, and looks at every change again after making it.
- The lab's nodes have zstd and openssl. Barque decompresses and hashes programs with them; a host without them needs longer.
- For the sixty steps and the 400 MB, Barque's time starts when it is connected. The time of scp includes starting and connecting.
- A status waits for no timer, and is bound by the shared processors. With one master and three workers, \`perf record -a\` shows about 30 % of its processor time
  in Barque, 30 % in the hosts' shells and small programs, 25 % in kubectl and the API server, and 15 % in systemd and sshd. It has more checks than that of 0.5.0.
- The frames of the UI with 500 nodes are measured by \`npm run bench -- face\` ([rules for the interface](interface.md)).

## Processor time and critical path

Each node has a cgroup, and so does the tool with its child processes (the operator). The benchmark reads their processor time every ${samplePeriodMs} ms, until
the cluster is Ready. The kernel's own threads are not counted. Their sum, divided by the number of cores, is the floor of the wall time in the lab.

The critical path estimates how long the run would take if each host had processors of its own. If the hosts together used at least ${saturatedShare * 100} % of the
machine in an interval, it counts as the processor time of the busiest host, and at most as its length. Every other interval counts in full. The method
is the same for every tool, and has these limits:

- It does not know which host the run was waiting for. A wait for a timer or a disk is shortened too if other hosts saturate the machine meanwhile,
  which makes the estimate too short.
- It assumes that the busiest host works on one processor. Work in several threads would end sooner, which makes the estimate too long. The
  benchmark also prints the estimate for work that uses all processors.
- The hosts still share one disk, and the network has no delay.
- Other load on the machine hides saturation, and brings the estimate closer to the wall time.

## Idle time

\`npm run bench -- operations\` divides each operation's time by what its steps were doing or waiting for, and saves its events in \`coverage/bench\`. No host
is busy in an interval if each node, and the operator, uses less than ${busyShare * 100} % of a processor. [Rolling updates](internals/runs.md#rolling-updates) lists the waits that remain.

## Growth

\`npm run bench -- growth\` measures simulated clusters, once each. Processor time and memory include the simulated hosts; the bytes that hosts answer are
Barque's alone. It extends the CAs, which takes the steps of any CA phase.

| per node, with 5, 50 and 500 nodes | processor time, ms | answers, kB | peak heap in all, MB |
|---|--:|--:|--:|
| status | 25, 7, 9 | 57, 30, 28 | 148, 202, 409 |
| renewal | 123, 33, 27 | 173, 89, 81 | 154, 244, 506 |
| CA phase | 147, 43, 79 | 183, 92, 84 | 159, 278, 603 |
| upgrade | 254, 91, 269 | 277, 134, 120 | 170, 351, 704 |

The simulated kubectl visits every host at each call, which is most of an upgrade's time. A repeated status costs more per node in a large cluster, because
the certificates no longer fit into the cache of parsed ones. On real nodes, each drain that evicts a pod lists all pods of the cluster.

On 15 nodes of the lab (\`growth-nodes\`), a status takes 10.7 s and 130 MB, and a renewal 98 s and 150 MB. Both are bound by the two shared processors; their
critical paths are 4.2 s and 66 s.

## Every command

\`npm run bench -- commands\` runs each command once on practice hosts. The small site has 4 nodes, one run and a bundle of 10 MB; the large one 63 nodes, 500 runs
with 560 MB of journals, and a bundle of 500 MB. The figures include the simulated hosts. These cost most; all others take less than 6 s and 510 MiB on the large site.

| processor time, on two shared cores | small | large | peak memory, large |
|---|--:|--:|--:|
| \`export\` | 2.5 s | 29 s | 360 MiB |
| \`practice\`, a deployment | 5.2 s | 16 s | 370 MiB |
| \`certs renew\`, \`extend-ca\`, a phase of \`rotate-ca\` | 3.9 to 4.5 s | 14 to 15 s | 350 MiB |
| \`support\` | 2.3 s | 13 s | 560 MiB |
| \`upgrade\`, \`reset\` | 3.0 s | 9 to 10 s | 450 MiB |

## When it was measured

\`npm run bench -- table PART...\` measures only some parts, for example \`deploy\`, \`barque\` or \`deploy:barque\`. \`--runs N\` repeats the long ones.
\`npm run bench -- deploy\`, \`status\` and \`operations\` record their parts too, and run the tools in alternation.
\`launch:barque\` starts the packages that \`npm run dist\` has made. A plus sign after a commit: files had changed since.

| part | commit | date | machine |
|---|---|---|---|
${lines(origins)}
`;
}
