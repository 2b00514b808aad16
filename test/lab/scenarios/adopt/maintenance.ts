import assert from 'node:assert/strict';
import { formatFaultResult, hasPassed } from '../../../../shared/operations/drill/verdict.ts';
import { type AdoptedSite, awaitReady, eventsIn, kubectl } from './clusters.ts';

export const checkDefrag = ({ stage, cluster, nodes, barque, onEach, onFirst }: AdoptedSite): Promise<void> =>
  stage.check('a defragmentation shrinks every member’s database', async () => {
    const masters = nodes.slice(0, cluster.masters).map(({ name }) => name);
    // the blocks in use, because etcd extends the file by a hole of 16 MiB whenever it needs one more page
    const sizes = async () => (await onEach(masters, 'du -B1 /var/lib/etcd/member/snap/db')).map((line) => parseInt(line, 10));
    await onFirst(`set -e; head -c 700000 /dev/urandom >/run/filler
for n in 1 2 3 4 5 6 7 8; do ${kubectl} create secret generic filler-$n --type=filler --from-file=/run/filler; done
${kubectl} delete secrets --field-selector type=filler`);
    const before = await sizes();
    barque(['etcd', 'defrag']);
    const after = await sizes();
    stage.say(`        etcd's database: ${before.join(', ')} bytes before, ${after.join(', ')} after`);
    assert.ok(after.every((size, index) => size < (before[index] ?? 0) - 4_000_000));
  });

/** Drains and uncordons the worker, and reboots these nodes; none means all. */
export async function checkReboot(
  { stage, nodes, barque, onEach, onFirst }: AdoptedSite,
  chosen: readonly string[],
): Promise<void> {
  const names = nodes.map(({ name }) => name);
  const listCordoned = async () =>
    (await onFirst(`${kubectl} get nodes --field-selector spec.unschedulable=true -o name`)).trim();
  await stage.check('a drain is refused for a pod without a controller, and evicts it with --lose-pods', async () => {
    const image = await onFirst(`${kubectl} -n kube-system get daemonset kube-proxy -o 'jsonpath={..image}'`);
    const overrides = JSON.stringify({ spec: { nodeName: 'w1', terminationGracePeriodSeconds: 1 } });
    await onFirst(`${kubectl} run bare --image ${image} --overrides '${overrides}' --command -- sleep 3600`);
    assert.match(barque(['node', 'drain', 'w1'], 2), /"leave\.bare-pods"/);
    assert.equal(await listCordoned(), '');
    barque(['node', 'drain', 'w1', '--lose-pods']);
    assert.deepEqual([await listCordoned(), await onFirst(`${kubectl} get pods -o name`)], ['node/w1', '']);
    barque(['node', 'uncordon', 'w1']);
    assert.equal(await listCordoned(), '');
  });
  await stage.check(`reboot ${chosen.join(', ') || 'all nodes'}`, async () => {
    await onEach(names, 'touch /run/not-rebooted');
    barque(['reboot', ...chosen.flatMap((name) => ['--node', name])]);
    const markers = await onEach(names, 'ls /run/not-rebooted 2>/dev/null || :');
    assert.deepEqual(
      names.filter((_, index) => markers[index] === ''),
      chosen.length === 0 ? names : chosen,
    );
    assert.equal(await listCordoned(), '');
    await awaitReady(stage, nodes);
  });
}

/** An outage over its budget is a finding about the other tool's cluster, so it does not fail the scenario. */
export const checkDrill = ({ stage, nodes, barque, onEach, onFirst }: AdoptedSite): Promise<void> =>
  stage.check('the drill measures four faults, and leaves none behind', async () => {
    const output = barque(['drill'], [0, 1]);
    const measured = eventsIn(output).flatMap((event) => (event.type === 'fault-measured' ? [event.result] : []));
    for (const result of measured) stage.say(`        ${formatFaultResult(result, 'en')}`);
    const codes = [...new Set(output.match(/(?<="code":")(adopt|drill)\.[\w-]+/g))];
    stage.say(`        findings: ${codes.join(', ') || 'none'}`);
    assert.deepEqual(
      measured.filter((result) => result.recoveredAt !== undefined).map((result) => result.fault),
      ['api-server', 'etcd-member', 'etcd-leader', 'master-network'],
    );
    assert.equal(codes.length > 0, !measured.every(hasPassed));
    const names = nodes.map(({ name }) => name);
    assert.equal((await onEach(names, 'ip xfrm policy list; ls /run/barque/fault 2>/dev/null || :')).join(''), '');
    assert.doesNotMatch(await onFirst(`${kubectl} get namespaces --field-selector status.phase=Active -o name`), /barque/);
    await awaitReady(stage, nodes);
  });

export async function checkRelease({ stage, nodes, barque, onEach, onFirst }: AdoptedSite): Promise<void> {
  const names = nodes.map(({ name }) => name);
  await stage.step('release leaves nothing of Barque on any host', async () => {
    barque(['adopt', '--release']);
    const traces = await onEach(
      names,
      "find / /var /run -xdev -iname '*barque*' -not -path '/var/lib/containerd/*' -not -path '/var/lib/docker/*'",
    );
    assert.equal(traces.join(''), '');
    assert.doesNotMatch(await onFirst(`${kubectl} get nodes -o yaml`), /barque-/);
    assert.match(barque(['status'], 2), /"adopt\.not-adopted"/);
    await awaitReady(stage, nodes);
  });
}
