import { median, seconds } from '../figures.ts';
import { type Figure, nameOf, type Result, type Tool } from './part.ts';
import { parts } from './parts.ts';

type Results = Readonly<Record<string, Result>>;

/** Barque's maximum duration: in seconds, or as a multiple of one of the script's figures. */
interface Goal {
  readonly limit: number;
  readonly times?: readonly [Figure, label: string];
}

const rows: readonly (readonly [Figure, what: string, goal?: Goal])[] = [
  ['deploy', 'Deploy three masters and a worker', { limit: 0.45, times: ['deploy', 'the script'] }],
  ['deploy-and-tests', 'The same, with all tests of the new cluster'],
  ['again', 'Apply again, with nothing to do', { limit: 1 }],
  ['steps', 'Sixty steps with nothing to do, on each of four nodes', { limit: 1 }],
  ['one-fast', 'Send 400 MB to one node', { limit: 1 / 0.9, times: ['one-fast', 'scp'] }],
  ['one-slow', 'The same over a line of 200 Mbit/s'],
  ['eight-slow', 'The same over that line to eight nodes', { limit: 1.3, times: ['one-slow', 'scp to one node'] }],
  ['plan-new', 'Plan a cluster of 1,000 nodes', { limit: 1 }],
  ['plan-join', 'Check and plan the join of the 1,000th node', { limit: 1 }],
  ['command', 'Start the command line'],
  ['browser', 'From `barque web` to the first paint in an open browser', { limit: 3 }],
  ['window', 'From starting the desktop application to its first paint', { limit: 1 }],
];
const tools: readonly Tool[] = ['barque', 'script'];

const findRuns = (results: Results, tool: Tool, figure: Figure): readonly number[] =>
  Object.entries(results).flatMap(([name, { figures }]) => (name.endsWith(`:${tool}`) ? (figures[figure] ?? []) : []));

function formatCell(runs: readonly number[]): string {
  if (runs.length === 0) return '';
  return `${seconds(median(runs))} (${runs.length === 1 ? 'one run' : `median of ${runs.length}`})`;
}

function formatVerdict(results: Results, figure: Figure, { limit, times }: Goal): string {
  const goal = times ? `${limit.toFixed(2)} times ${times[1]}` : `${limit} s`;
  const measured = median(findRuns(results, 'barque', figure)) / (times ? median(findRuns(results, 'script', times[0])) : 1);
  if (Number.isNaN(measured)) return `${goal}: not measured`;
  return `${goal}: ${measured <= limit ? 'met' : '**missed**'}${times ? `, ${measured.toFixed(2)}` : ''}`;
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

| | Barque | script, ssh, scp | goal for Barque: at most |
|---|--:|--:|---|
${lines(figures)}

## What is compared

- All nodes are containers of [the lab](../test/lab/README.md), and share the processors with each other and with the tool. So work on the
  nodes counts more than on a site, and round trips count less.
- Barque and the script deploy the same programs, images and Flannel manifest, with external etcd, on new nodes. The time ends when the tool has seen the
  system's pods Ready, and an observer outside has too.
- [The script](../test/bench/straight-line) works in parallel, checks nothing and cannot run twice. Its sixty steps are sixty commands over an
  open connection.
- Barque also verifies the bundle, checks the hosts and their connections, and looks at every change again after making it.
- A deployment keeps the lab's two processors 88 % busy, mostly with containerd, the API servers and etcd; Barque itself takes 7 % of that. The pause in a
  master's join, at \`mark-control-plane\`, is the start of its own API server: its kubelet registers half a second after that.
- The lab's nodes have zstd and openssl. Barque decompresses and hashes programs with them; a host without them needs longer.
- For the sixty steps and the 400 MB, Barque's time starts when it is connected. The time of scp includes starting and connecting.
- The frames of the UI with 500 nodes are measured by \`npm run bench -- face\` ([rules for the interface](interface.md)).

## When it was measured

\`npm run bench -- table PART...\` measures only some parts, for example \`deploy\`, \`barque\` or \`deploy:barque\`. \`--runs N\` repeats the long ones.
\`launch:barque\` starts the packages that \`npm run dist\` has made. A plus sign after a commit: files had changed since.

| part | commit | date | machine |
|---|---|---|---|
${lines(origins)}
`;
}
