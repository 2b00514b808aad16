import { parseDowntimes } from './handbook-figures.ts';
import type { Result, Results } from './result.ts';
import { finishedAt, wholeName } from './round.ts';

/** A row names a part of a scenario if the other parts show something else. */
const faults: readonly (readonly [happens: string, mustHold: string, scenario: string])[] = [
  ['Barque is killed during images, etcd, init or a join', '`resume` finishes the same cluster', 'killed'],
  ['kubeadm is killed, or a worker loses power, during a join', '`resume` finishes the join', 'join-interrupted'],
  ['The network is down for 20 s or 60 s during a deployment', 'the run continues by itself', 'reconnect'],
  ['A node becomes unreachable while it relays files', 'the others still get them', 'distribute'],
  ['A kubelet cannot start', 'the cause is named; after the repair `resume` finishes', 'kubelet-fails'],
  ['A host has one of forty-five faults', 'it is reported before anything is changed', 'planted-faults'],
  ['A rule between two nodes drops packets', 'the pair is named before anything is changed', 'preflight-network'],
  ['The spec, the bundle or a host of a cluster in use was changed', 'an apply refuses, or changes nothing', 'apply-guards'],
  [
    'Static pods, or files of the kubelet or containerd, are lost',
    'each is named; `repair` restores most',
    'health-faults-stacked/files',
  ],
  ['An etcd member, an add-on or a kernel setting is lost', 'the same', 'health-faults/etcd-and-edits'],
  ['A master loses power after redundancy was lost', '`status` has predicted the outcome', 'health-predictions'],
  [
    'A cluster in use is operated for a year, with kills, power cuts and faults',
    'data and edits stay; following Barque’s advice completes each operation',
    'life-stacked',
  ],
  [
    'Barque is killed five times in an upgrade of three minor versions',
    '`resume` finishes it; no acknowledged write is lost',
    'upgrade',
  ],
  [
    'An upgrade brings an API server that cannot start; a master loses power in the next',
    'it is rolled back; `resume` finishes; no acknowledged write is lost',
    'upgrade-stacked',
  ],
  ['A newer Barque meets a cluster of an older one', 'an apply restarts nothing without consent', 'released/oldest'],
  ['All machines lose power', 'the cluster becomes Ready by itself, in any order of starting', 'power'],
  ['Masters join or leave, and Barque is killed meanwhile', 'the change is resumed; no acknowledged write is lost', 'members'],
  ['A master is lost and replaced, and Barque is killed meanwhile', 'the same', 'members-stacked'],
  ['Barque is killed during a renewal of certificates', '`resume` finishes it; no acknowledged write is lost', 'renew'],
  [
    'Certificates are about to expire, and no operator renews them',
    'the masters renew them, if the spec says so',
    'auto-renewal',
  ],
  ['The CAs expire while the hosts are off', 'they are extended, and the cluster works again', 'extend-ca'],
  ['Barque is killed in each phase of a CA rotation', '`resume` finishes it; the old credentials are refused', 'rotate-ca'],
  [
    'All hosts boot with other addresses',
    '`move` brings back the same cluster; no acknowledged write is lost',
    'move-stacked/power-cut',
  ],
  ['Two of three masters lose their disks', 'a backup brings the data back, and both are replaced', 'scheduled-backup'],
  ['Barque is killed while it hardens a cluster', '`resume` finishes it; no acknowledged write is lost', 'hardening'],
  ["The data of all of etcd's members are destroyed", 'a backup brings every object back', 'restore'],
  ['All machines are lost', 'a backup brings data and workloads to new ones', 'all-hosts-lost'],
  ['The workspace is lost', 'a new one is made from a master', 'recover'],
  ['An attacker is root on a worker', 'the worker gets no secret, and is named', 'hostile'],
];

/** The results of a scenario or its parts, the newest first. */
const listRuns = (name: string, results: Results): [string, Result][] =>
  Object.entries(results)
    .filter(([one]) => one === name || wholeName(one) === name)
    .sort(([, a], [, b]) => finishedAt(b).localeCompare(finishedAt(a), 'en'));

/** docs/reliability.md */
export function reliabilityOf(results: Results): string {
  const rows = faults.map(([happens, mustHold, name]) => {
    const runs = listRuns(name, results);
    const [shown, last] = runs.find(([, { passed }]) => !passed) ?? runs[0] ?? [];
    const part = shown === undefined || shown === name ? '' : ` (part ${shown.slice(name.length + 1)})`;
    const ended = last === undefined ? 'not recorded' : `${last.passed ? 'passed' : '**failed**'} at ${last.commit}${part}`;
    const downtimes = parseDowntimes(runs.flatMap(([, run]) => run.measured));
    const longest = downtimes.length === 0 ? '' : `${(Math.max(...downtimes) / 1000).toFixed(1)} s`;
    return `| ${happens} | ${mustHold} | \`${name}\` | ${ended} | ${longest} |`;
  });
  return `# Reliability

What goes wrong, what must hold then, and the test on real nodes that shows it. \`npm run test:lab -- --record SCENARIO\` runs one and writes its
result here, and all that it measured into [results.json](../test/lab/results.json).

| what happens | what must hold | scenario | last run | max. API downtime |
|---|---|---|---|--:|
${rows.join('\n')}

The API downtime is the longest time without a successful write, for a client that writes ten times a second; it is the worst of all cases of the
last run. Where [parts](lab-results.md) of a scenario have run since, the row shows those, a failed one first.
[Time and downtime](reference/downtime.md) has it by operation. In \`restore\` the client writes during the backup: during a restore the API is down.

| also | command |
|---|---|
| [the API downtime when a master fails](reference/downtime.md#when-a-master-fails) | \`npm run test:lab -- drill endpoints\` |
| hosts, workspaces and bundles that answer with random or hostile content | \`npm run bench -- hostile\` |
| whether the tests find faults that are put into the code | \`npm run mutants\` |
`;
}
