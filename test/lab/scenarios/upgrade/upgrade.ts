import assert from 'node:assert/strict';
import fc from 'fast-check';
import type { RunEvent } from '../../../../shared/operations/run/event.ts';
import { bundle, down, labSpec, off, on, onNode } from '../../lab.ts';
import { type Barque, type Ended, lastWords } from '../barque.ts';
import { applyAgain, changedSteps, deploy, type DeployOptions, succeeded } from '../deploy.ts';
import { changesBetween, type Footprint, footprints, livingPaths } from '../footprint.ts';
import { type Kubectl, kubectlOutside } from '../kubectl.ts';
import { type Cluster, proveFromOutside } from '../proofs.ts';
import type { Scenario, Stage } from '../stage.ts';
import { whileWriting } from '../while-writing.ts';
import { upgradeBundle } from './bundle.ts';
import { applied, budget, deployService, image, server, whileCalling } from './workload.ts';

const [oldest, middle, newest] = ['1.35.12', '1.36.8', '1.37.3'];

/** What an upgraded node must have as a new one has it. */
const compared = {
  manifests: 'cat /etc/kubernetes/manifests/kube-*.yaml 2>/dev/null || :',
  etcd: "cat /etc/kubernetes/manifests/etcd.yaml /etc/etcd/*.env 2>/dev/null | grep -vi 'initial.cluster' || :",
  kubelet: 'cat /var/lib/kubelet/config.yaml /var/lib/kubelet/instance-config.yaml /var/lib/kubelet/kubeadm-flags.env',
  units: 'cat /etc/systemd/system/kubelet.service /etc/systemd/system/kubelet.service.d/* /etc/barque/containerd.toml',
  programs: 'sha256sum /opt/barque/bin/* /opt/cni/bin/*',
};

async function configurationOf({ lab }: Stage, { nodes }: Cluster, kubectl: Kubectl): Promise<Map<string, Footprint>> {
  const lines = (text: string): string[] => text.trim().split('\n');
  const ofNode = async (name: string): Promise<[string, Footprint]> => [
    name,
    new Map(
      await Promise.all(
        Object.entries(compared).map(async ([part, command]) => [part, lines(await onNode(lab, name, command))] as const),
      ),
    ),
  ];
  const templates = await kubectl([
    'get',
    'daemonsets,deployments',
    '-n',
    'kube-system',
    '-o',
    'jsonpath={range .items[*]}{.spec.template.spec}{"\\n"}{end}',
  ]);
  return new Map([
    ...(await Promise.all(nodes.map(({ name }) => ofNode(name)))),
    ['cluster', new Map([['pods', lines(templates)]])],
  ]);
}

/** Tests an upgraded cluster as a new one is tested, and returns it with its new version and bundle. */
async function upgraded(stage: Stage, cluster: Cluster, version: string, path: string, options: DeployOptions): Promise<Cluster> {
  const operator = cluster.operator.with({ bundle: path });
  await operator.writeSpec(labSpec(cluster.nodes, { ...options, kubernetes: version }));
  await proveFromOutside(stage, { ...cluster, version, operator });
  await applyAgain(stage, operator);
  return { ...cluster, version, operator };
}

/** Replaces the lab with a new cluster of the same version, and compares the two. */
async function equalsNew(stage: Stage, cluster: Cluster, options: DeployOptions): Promise<void> {
  const read = async (one: Cluster) => configurationOf(stage, one, await kubectlOutside(stage, one.operator, one.version));
  const ofUpgraded = await read(cluster);
  await down(stage.lab);
  const ofNew = await read(await deploy(stage, { ...options, version: cluster.version }));
  await stage.check('the upgraded cluster equals a new one', () =>
    Promise.resolve(assert.deepEqual(changesBetween(ofNew, ofUpgraded), [])),
  );
}

async function obstaclesAreNamed(stage: Stage, { operator, nodes }: Cluster, kubectl: Kubectl, path: string): Promise<void> {
  const { lab, say, signal } = stage;
  const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
  const onWorker = {
    nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['w1'] }] }],
  };
  const volume = {
    capacity: { storage: '1Gi' },
    accessModes: ['ReadWriteOnce'],
    local: { path: '/tmp' },
    nodeAffinity: { required: onWorker },
  };
  await applied(
    kubectl,
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'bare' },
      spec: { terminationGracePeriodSeconds: 0, containers: [{ name: 'bare', image, command: ['sleep', '9999'] }] },
    },
    server('lonely', 1, { volumes: [{ name: 'scratch', emptyDir: {} }] }),
    budget('lonely', 1),
    {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: 'local' },
      spec: { ...volume, claimRef: { namespace: 'default', name: 'data' } },
    },
  );
  await kubectl(['rollout', 'status', 'deployment/lonely', '--timeout=120s']);
  await onNode(lab, 'm1', `cp -p ${manifest} /tmp/saved.yaml && echo '# edited' >>${manifest}`);
  const names = nodes.map(({ name }) => name);
  const before = await footprints(stage, names, livingPaths);
  const forecast = async (one: string, ...flags: string[]) => {
    const { problems, warnings } = await operator.operate(['upgrade', '-b', one, '--dry-run', ...flags]).ended;
    return [...problems, ...warnings.map(({ problem }) => problem)].map(({ code }) => code);
  };
  const named = new Set([
    ...(await forecast(await bundle(lab, newest, say, signal))),
    ...(await forecast(path)),
    ...(await forecast(path, '--lose-pods', '--discard-edits')),
  ]);
  const changes = changesBetween(before, await footprints(stage, names, livingPaths));
  await onNode(lab, 'm1', `cp -p /tmp/saved.yaml ${manifest}`);
  await kubectl(['delete', 'pod/bare', 'deployment/lonely', 'pdb/lonely', 'pv/local']);
  const planted = [
    'upgrade.bundle-lacks',
    'upgrade.edited-manifests',
    'upgrade.single-replicas',
    'leave.bare-pods',
    'leave.budget',
    'leave.scratch',
    'leave.local-volumes',
  ];
  assert.deepEqual([planted.filter((code) => !named.has(code)), changes], [[], []], [...named].join());
}

/** Runs barque, and kills it at the `nth` change in a step with one of these titles. */
async function killedAt(start: (onEvent: (event: RunEvent) => void) => Barque, title: string, nth: number): Promise<Ended> {
  let seen = 0;
  const barque = start((event) => {
    if (event.type === 'resource-changing' && event.step.startsWith(`${title}/`) && ++seen === nth) barque.kill();
  });
  const ended = await barque.ended;
  assert.equal(ended.status, null, `not killed in ${title}: ${lastWords(ended)}`);
  return ended;
}

const joined = (runs: readonly Ended[]): Pick<Ended, 'seconds' | 'events'> => ({
  seconds: runs.reduce((sum, { seconds }) => sum + seconds, 0),
  events: runs.flatMap(({ events }) => events),
});

export const upgrade: Scenario = {
  name: 'upgrade',
  shows: `${oldest} to ${newest} in one run, external etcd 3.6 to 3.7, under a writing client and a called service; obstacles are forecast; five seeded SIGKILLs`,
  minutes: 60,
  run: async (stage) => {
    const { step, check } = stage;
    const options = { workers: 2 };
    const path = await step('a bundle for the whole path', () => upgradeBundle(stage, oldest, newest));
    const cluster = await deploy(stage, { ...options, version: oldest });
    const { operator, nodes } = cluster;
    const kubectl = await kubectlOutside(stage, operator, middle);
    await deployService(kubectl);
    await check('seven planted obstacles are named by the forecast, which changes nothing', () =>
      obstaclesAreNamed(stage, cluster, kubectl, path),
    );

    const seed = Number(process.env['BARQUE_SEED'] ?? 1);
    const kills = [
      ['upgrade-control-plane', 5],
      ['upgrade-control-plane', 12],
      ['upgrade-etcd', 6],
      ['drain', 2],
      ['upgrade-node', 9],
    ] as const;
    const interrupted = async () => {
      const runs: Ended[] = [];
      for (const [title, most] of kills) {
        const words = runs.length === 0 ? ['upgrade', '-b', path] : ['resume'];
        const [nth = 1] = fc.sample(fc.noBias(fc.integer({ min: 1, max: most })), { seed: seed + runs.length, numRuns: 1 });
        runs.push(await killedAt((onEvent) => operator.operate(words, { onEvent }), title, nth));
      }
      return joined([...runs, await succeeded(operator.operate(['resume']).ended)]);
    };
    await whileCalling(stage, nodes[0]?.addresses[0] ?? '', () =>
      whileWriting(stage, cluster, 'barque upgrade, killed five times', interrupted),
    );
    await check('no node is left cordoned', async () =>
      assert.doesNotMatch(await kubectl(['get', 'nodes', '--show-labels']), /SchedulingDisabled|barque-/),
    );
    await upgraded(stage, cluster, newest, path, options);
  },
};

export const upgradeStacked: Scenario = {
  name: 'upgrade-stacked',
  shows: `${middle} to ${newest}, stacked etcd 3.6 to 3.7: an API server that cannot start is rolled back; a power cut; a rolling reboot`,
  minutes: 60,
  run: async (stage) => {
    const { lab, step, check } = stage;
    const options = { workers: 1, etcd: 'stacked' } as const;
    const [path, broken] = await step('bundles', () =>
      Promise.all([false, true].map((one) => upgradeBundle(stage, middle, newest, one))),
    );
    assert.ok(path !== undefined && broken !== undefined);
    const cluster = await deploy(stage, { ...options, version: middle });
    const { operator } = cluster;
    await whileWriting(stage, cluster, 'an API server that cannot start is rolled back', async () => {
      const ended = await operator.operate(['upgrade', '-b', broken]).ended;
      assert.deepEqual(
        [
          ended.status,
          changedSteps(ended)
            .filter((id) => id.includes('control-plane/'))
            .map((id) => id.split('/')[0]),
        ],
        [1, ['roll-back-control-plane']],
        lastWords(ended),
      );
      return ended;
    });
    await applyAgain(stage, operator);
    await step('a master loses power in its turn', async () => {
      const { events } = await killedAt(
        (onEvent) => operator.operate(['upgrade', '-b', path], { onEvent }),
        'upgrade-control-plane',
        3,
      );
      const host =
        events.flatMap((event) => (event.type === 'resource-changing' ? (/\/(m\d)@/.exec(event.step)?.[1] ?? []) : [])).at(-1) ??
        '';
      await off(lab, host);
      await on(lab, host);
    });
    await whileWriting(stage, cluster, 'barque resume', () => succeeded(operator.operate(['resume']).ended));
    const now = await upgraded(stage, cluster, newest, path, options);
    const boots = () => Promise.all(cluster.nodes.map(({ name }) => onNode(lab, name, 'cat /proc/sys/kernel/random/boot_id')));
    const before = await boots();
    await whileWriting(stage, now, 'barque reboot', () =>
      succeeded(operator.operate(['reboot', '--run', 'echo patched >>/root/patched']).ended),
    );
    await check('every node ran the command once, and has booted', async () => {
      assert.deepEqual(
        (await boots()).filter((id) => before.includes(id)),
        [],
      );
      for (const { name } of cluster.nodes) assert.equal(await onNode(lab, name, 'cat /root/patched'), 'patched\n');
    });
  },
};

export const upgradeEqualsNew: Scenario = {
  name: 'upgrade-equals-new',
  shows: `one master with stacked etcd and a worker, ${oldest} to ${newest}: the same as a new cluster; cordon, drain, reboot and uncordon`,
  minutes: 45,
  run: async (stage) => {
    const { step, say } = stage;
    const options = { masters: 1, workers: 1, etcd: 'stacked' } as const;
    const path = await step('a bundle for the whole path', () => upgradeBundle(stage, oldest, newest));
    const cluster = await deploy(stage, { ...options, version: oldest });
    const { operator } = cluster;
    const { seconds } = await step('barque upgrade', () => succeeded(operator.operate(['upgrade', '-b', path]).ended));
    say(`        upgraded in ${seconds.toFixed(0)} s`);
    const now = await upgraded(stage, cluster, newest, path, options);
    const kubectl = await kubectlOutside(stage, operator, newest);
    const isCordoned = async () => (await kubectl(['get', 'node', 'w1'])).includes('SchedulingDisabled');
    await stage.check('a drained node stays cordoned across its reboot, until it is uncordoned', async () => {
      await succeeded(operator.operate(['node', 'drain', 'w1']).ended);
      await succeeded(operator.operate(['reboot', '--node', 'w1']).ended);
      assert.ok(await isCordoned());
      await succeeded(operator.operate(['node', 'uncordon', 'w1']).ended);
      assert.ok(!(await isCordoned()));
    });
    await equalsNew(stage, now, options);
  },
};
