import { describe, expect, test } from 'vitest';
import { buildTestBundle, clusterUid, buildAllFacts, buildTestSpec } from '../../../test/fixtures/site.ts';
import { buildFoundCluster } from '../../../test/fixtures/found-cluster.ts';
import { versionedBinaryName, findIntermediateVersions } from '../../catalog/upgrade-path.ts';
import { type Site, type SiteNode, assembleSite } from '../../cluster/site.ts';
import type { BundlePart } from '../../model/bundle.ts';
import type { HostFacts } from '../../model/facts.ts';
import { controlPlaneImages, intermediateImages, listIntermediateBinaries } from '../../needs/intermediate-versions.ts';
import { problem } from '../../problems/problem.ts';
import { renderChangeRequest } from '../../reports/change-request.ts';
import { clusterSpec, type ClusterSpec } from '../../spec/cluster-spec.ts';
import type { ObservedCluster, PlannedOperation } from '../operation.ts';
import { stepIds } from '../planner/components.ts';
import { buildPlan } from '../planner/plan.ts';
import { planMonitoring } from '../planner/monitoring.ts';
import { controlPlaneStage, withVersion } from './control-plane.ts';
import { etcdStage } from './etcd.ts';
import type { InstalledVersions } from './installed.ts';
import { nodesStage, upgradeKubeletFlags } from './nodes.ts';
import { findUpgradePath } from './path.ts';
import { checkRemovedApis, checkUpgradeRequirements } from './preflight.ts';
import type { UpgradeRequest } from './request.ts';
import { stageUpgrade } from './staging.ts';
import { upgrade } from './upgrade.ts';
import { planWith, type Respond } from '../queries.fixture.ts';

/** The cluster with a bundle of 1.37.3 and etcd 3.7.0, which was built for an upgrade from `from`. */
function buildTargetSite(
  from: string,
  {
    workers = 1,
    facts = {},
    spec = buildTestSpec({ workers }),
  }: { workers?: number; facts?: Partial<HostFacts>; spec?: ClusterSpec } = {},
): Site {
  const wanted = withVersion(spec, '1.37.3');
  const { parts, ...bundle } = buildTestBundle(wanted);
  const intermediate = findIntermediateVersions(from, '1.37.3') ?? expect.unreachable();
  const clonePart = (kind: string, change: object) => ({ ...parts.find((part) => part.kind === kind), ...change }) as BundlePart;
  return assembleSite(wanted, clusterUid, buildAllFacts(wanted, { w1: facts }), {
    ...bundle,
    parts: [
      ...parts
        .map((part) => (part.name === 'etcd' ? { ...part, version: '3.7.0' } : part))
        .map((part) => ({ ...part, name: part.name.replace('/coredns:1.0', '/coredns:v1.14.6') })),
      ...listIntermediateBinaries(intermediate).map(({ name, version }) =>
        clonePart('binary', { name: versionedBinaryName(name, version) }),
      ),
      ...controlPlaneImages('1.37.3').map((name) => clonePart('image', { name })),
      ...intermediateImages(intermediate).map(({ name }) => clonePart('image', { name })),
    ],
  });
}

const installed = (
  site: Site,
  version: string,
  etcd = '3.6.5',
  change: Record<string, Partial<InstalledVersions>> = {},
): InstalledVersions[] =>
  site.nodes.map((node) => ({
    node,
    kubelet: version,
    digests: new Map(),
    kubeletFlags: '',
    isUpgradeInProgress: false,
    isControlPlaneUnfinished: false,
    edited: [],
    controlPlane: node.master ? [version] : [],
    etcd: node.master ? etcd : undefined,
    ...change[node.name],
  }));

describe('the upgrade path', () => {
  const site = buildTargetSite('1.34');
  test('includes each minor version, and the etcd patch release that is required first', () => {
    expect(findUpgradePath(site, installed(site, '1.34.4'))).toMatchObject({
      kubernetes: ['1.35.12', '1.36.8', '1.37.3'],
      etcd: ['3.6.16', '3.7.0'],
    });
    expect(findUpgradePath(site, installed(site, '1.36.1', '3.6.11'))).toMatchObject({ kubernetes: ['1.37.3'], etcd: ['3.7.0'] });
  });

  test('resumes from the master that is furthest behind, even if only its health checks are unfinished', () => {
    const ahead = { controlPlane: ['1.36.8'] };
    const kubernetes = ['1.36.8', '1.37.3'];
    expect(findUpgradePath(site, installed(site, '1.35.12', '3.6.5', { m1: ahead }))).toMatchObject({ kubernetes });
    expect(findUpgradePath(site, installed(site, '1.36.8', '3.6.5', { m3: { isControlPlaneUnfinished: true } }))).toMatchObject({
      kubernetes,
    });
  });

  test.each([
    ['upgrade.downgrade', site, '1.37.4', '3.7.0'],
    ['upgrade.downgrade', site, '1.36.8', '3.8.0'],
    ['upgrade.too-far', site, '1.33.4', '3.6.5'],
    ['upgrade.etcd-too-far', site, '1.34.4', '3.5.24'],
    ['upgrade.bundle-lacks', buildTargetSite('1.35'), '1.34.4', '3.6.5'],
    ['upgrade.bundle-lacks', buildTargetSite('1.37'), '1.36.8', '3.6.8'],
  ])('is refused: %s (%#)', (code, one, version, etcd) => {
    expect(findUpgradePath(one, installed(one, version, etcd))).toMatchObject({ refused: [{ code }] });
  });
});

describe('the upgrade preflight', () => {
  const preflightCodes = (site: Site) => {
    const { refused, warnings } = checkUpgradeRequirements(site, installed(site, '1.34.4'), {
      from: '1.34.4',
      kubernetes: [],
      etcd: [],
      etcdFrom: undefined,
    });
    return [...refused, ...warnings].map(({ code, host }) => `${code} ${host ?? ''}`);
  };
  const [root] = buildTargetSite('1.34').first.facts.mounts;

  test('reports nothing for hosts that meet the requirements', () => {
    expect(preflightCodes(buildTargetSite('1.34'))).toEqual([]);
  });

  test.each([
    ['upgrade.kernel', { kernel: '4.19.90' }],
    ['upgrade.cgroup-v1', { cgroup: 'v1' }],
    ['upgrade.no-room', { mounts: [{ ...root, freeBytes: 1e8 }] }],
  ])('reports %s', (code, facts) => {
    expect(preflightCodes(buildTargetSite('1.34', { facts: facts as Partial<HostFacts> }))).toEqual([`${code} w1`]);
  });

  test('warns of an API that the target removes, and when API server metrics are unavailable', () => {
    const metrics = `process_start_time_seconds 1\napiserver_requested_deprecated_apis{group="storage.k8s.io",removed_release="1.37",resource="volumeattributesclasses",subresource="",version="v1beta1"} 1\n`;
    const answers = { m1: metrics, m2: 'process_start_time_seconds 1\n' } as Record<string, string>;
    const problems = checkRemovedApis(buildFoundCluster(buildTestSpec()), '1.37.3', ({ host }) => ({
      status: host in answers ? 0 : 1,
      output: answers[host] ?? '',
    }));
    expect(problems.map(({ code, host }) => [code, host])).toEqual([
      ['upgrade.removed-apis', 'm1'],
      ['upgrade.apis-unknown', 'm3'],
    ]);
  });
});

test('upgrades masters and the first worker one at a time, and the other workers in batches with sequential drains', () => {
  const site = buildTargetSite('1.34', { workers: 6 });
  const { steps } = buildPlan(
    site,
    nodesStage(site, installed(site, '1.34.4'), { losesPods: false, timeoutSeconds: 1 }, 3).steps,
  );
  const waitsFor = steps.filter(({ title }) => title === 'drain').map(({ needs }) => needs.map((id) => id.split('/')[1]).join());
  expect(waitsFor).toEqual(['', 'm1', 'm2', 'm3', 'w1', 'w2', 'w3', 'w2,w3,w4', 'w5']);
});

test.each([
  [33, '--container-runtime-endpoint=unix:///s --node-ip=1 --pod-infra-container-image=new'],
  [34, '--node-ip=1 --pod-infra-container-image=new'],
  [37, '--node-ip=1'],
])("rewrites the kubelet's flags for 1.%i", (minor, flags) => {
  const before = 'KUBELET_KUBEADM_ARGS="--container-runtime-endpoint=unix:///s --node-ip=1 --pod-infra-container-image=old"\n';
  expect(upgradeKubeletFlags(before, minor, 'new')).toBe(`KUBELET_KUBEADM_ARGS="${flags}"\n`);
});

test('only Services with a cluster IP and a TCP port are monitored', () => {
  const output =
    'kube-system/kube-dns 10.96.0.10 53 9153\ndefault/shop 10.96.1.2 8080 443\ndefault/db None 5432\ndefault/udp 10.96.1.3 \n';
  const services = ['default/shop', 'default/db', 'default/udp'];
  const { monitoring, refused } = planMonitoring(buildFoundCluster(buildTestSpec()), { services }, () => ({ status: 0, output }));
  expect(monitoring.probes.slice(1).map(({ id, address, port }) => `${id} ${address}:${port}`)).toEqual([
    'dns 10.96.0.10:53',
    'Service default/shop 10.96.1.2:8080',
  ]);
  expect([refused.map(({ params }) => params['name']), monitoring.from[0]]).toEqual([services.slice(1), 'w1']);
});

test('a change request is bilingual, and escapes Markdown in names from the cluster', () => {
  const text = renderChangeRequest({
    operation: 'upgrade',
    cluster: 'prod',
    practice: false,
    notes: [{ en: 'the path', zh: '路径' }],
    warnings: [{ problem: problem('upgrade.single-replicas', { workloads: ['<b>[x](y)'] }) }],
    steps: [{ id: 'upgrade-etcd/m1@3.7.0', title: 'upgrade-etcd', risk: 'irreversible', satisfied: false }],
  });
  for (const part of [
    '- 路径',
    '- the path',
    '\\<b\\>\\[x\\](y)',
    '1. m1 (3.7.0): upgrade the etcd member (**cannot be undone**)',
  ])
    expect(text).toContain(part);
});

describe('upgrading a customised cluster', () => {
  interface Case {
    readonly spec?: ClusterSpec;
    /** Command output, keyed by a substring of the host and the arguments. */
    readonly answers?: Readonly<Record<string, string>>;
    readonly change?: (cluster: ObservedCluster) => ObservedCluster;
    readonly request?: Partial<UpgradeRequest>;
    readonly isStaging?: boolean;
  }

  /** The upgrade from 1.34.4 to 1.37.3. */
  function planUpgrade({
    spec = buildTestSpec(),
    answers = {},
    change = (cluster) => cluster,
    request,
    isStaging,
  }: Case): PlannedOperation {
    const cluster = change({
      ...buildFoundCluster(withVersion(spec, '1.34.4')),
      bundle: buildTargetSite('1.34', { spec }).bundle,
    });
    const fullRequest = { operation: 'upgrade', bundle: 'b', accepted: [], ...request } satisfies UpgradeRequest;
    const defaultOutputs = {
      'kube-scheduler.yaml': 'image: a/kube-apiserver:v1.34.4\n',
      'kubeadm-flags.env': '',
      'images ls': '',
      '-o json': '{"items":[]}',
    };
    const outputs = [...Object.entries(answers), ...Object.entries(defaultOutputs)];
    const respond: Respond = ({ host, argv }) => {
      const [, output] = (argv[0] !== 'find' && outputs.find(([text]) => `${host} ${argv.join(' ')}`.includes(text))) || [];
      return output === undefined ? { status: 1, output: '' } : { status: 0, output };
    };
    return isStaging
      ? planWith(stageUpgrade, cluster, { ...fullRequest, operation: 'stage-upgrade' }, respond)
      : planWith(upgrade, cluster, fullRequest, respond);
  }
  const codes = (problems: PlannedOperation['refused']): string[] => problems.map(({ code }) => code);

  test('is allowed in the baseline case, without customisations', () => {
    expect(planUpgrade({}).refused).toEqual([]);
  });

  test.each([
    ['/etc/default/kubelet', 'KUBELET_EXTRA_ARGS=--pod-infra-container-image=a/pause\n', 'pod-infra-container-image'],
    [
      '/etc/sysconfig/kubelet',
      'KUBELET_EXTRA_ARGS="--v=2 \\\n  --pod-infra-container-image a/pause"\n',
      'pod-infra-container-image',
    ],
    ['/etc/default/kubelet', "KUBELET_EXTRA_ARGS='--feature-gates=Other=true,BtreeWatchCache=true'\n", 'BtreeWatchCache'],
    ['/etc/default/kubelet', '# KUBELET_EXTRA_ARGS=--pod-infra-container-image=a/pause\nKUBELET_EXTRA_ARGS=--v=2\n', undefined],
    ['/etc/default/kubelet', 'KUBELET_EXTRA_ARGS=--pod-infra-container-image=a/pause\nKUBELET_EXTRA_ARGS=\n', undefined],
  ])('checks %s for removed kubelet settings: %j', (path, text, name) => {
    const expected = name === undefined ? [] : [{ code: 'upgrade.kubelet-extra-args', host: 'w1', params: { path, name } }];
    expect(planUpgrade({ answers: { [`w1 cat ${path}`]: text } }).refused).toMatchObject(expected);
  });

  test('is refused after an unfinished apply, unless the control plane is already ahead and an apply is impossible', () => {
    const change = (cluster: ObservedCluster): ObservedCluster => ({
      ...cluster,
      record: { ...cluster.record, attempted: [{ ...cluster.spec, hardening: 'strict' }] },
    });
    expect(planUpgrade({ change }).refused).toMatchObject([
      { code: 'upgrade.apply-unfinished', params: { paths: ['encryptSecrets', 'vrrpPeersOnly', 'hardening'] } },
    ]);
    const paused = planUpgrade({ change, answers: { 'm1 grep -h image': 'image: a/kube-apiserver:v1.35.12\n' } });
    expect([paused.refused, codes(paused.warnings).includes('upgrade.apply-unfinished')]).toEqual([[], true]);
  });

  test('requires allowUnmanaged for a node that joined without Barque, and checks its version skew', () => {
    const withNode =
      (version: string) =>
      (cluster: ObservedCluster): ObservedCluster => {
        const node = { name: 'gpu-1', uid: 'u', ready: true, address: '10.1.0.9', version };
        const hosts = cluster.observed.hosts.map((host) =>
          host.api?.kind === 'answers' ? { ...host, api: { ...host.api, nodes: [...host.api.nodes, node] } } : host,
        );
        return { ...cluster, observed: { ...cluster.observed, hosts } };
      };
    const request = { allowUnmanaged: true };
    expect(planUpgrade({ change: withNode('v1.34.4') }).refused).toMatchObject([
      { code: 'upgrade.unmanaged-nodes', params: { nodes: ['gpu-1 (v1.34.4)'] } },
    ]);
    expect(planUpgrade({ change: withNode('v1.34.4'), request }).refused).toEqual([]);
    expect(codes(planUpgrade({ change: withNode('v1.33.1'), request }).refused)).toContain('upgrade.too-far');
  });

  test('uploading the files ahead of an upgrade only warns of a blocked drain, but is refused for other blockers', () => {
    const barePod = { metadata: { namespace: 'shop', name: 'debug' }, spec: {}, status: { phase: 'Running' } };
    const answers = { 'spec.nodeName=w1': JSON.stringify({ items: [barePod] }) };
    expect(codes(planUpgrade({ answers }).refused)).toEqual(['leave.bare-pods']);
    const { refused, warnings } = planUpgrade({ answers, isStaging: true });
    expect([refused, codes(warnings).slice(0, 2)]).toEqual([[], ['upgrade.window-blocked', 'leave.bare-pods']]);
    const blocked = planUpgrade({ answers: { 'v1alpha2/podgroups': '{"items":[{}]}', ...answers }, isStaging: true });
    expect(codes(blocked.refused)).toEqual(['upgrade.alpha-objects', 'leave.bare-pods']);
  });

  test('uploading the files ahead of an upgrade takes no backup, restarts nothing, and skips an already pinned image', () => {
    const image = 'registry.k8s.io/coredns/coredns:v1.14.6';
    const { steps, backup } = planUpgrade({ answers: { 'w1 ctr': `${image}\n` }, isStaging: true });
    const kinds = new Set(steps.flatMap(({ resources }) => resources.map(({ kind }) => kind)));
    expect([backup, [...kinds]]).toEqual(['none', ['directory', 'file', 'binary', 'images', 'absent']]);
    const withImage = steps.filter(({ resources }) => JSON.stringify(resources).includes(image));
    expect(withImage.map(({ node }) => node.name)).toEqual(['m1', 'm2', 'm3']);
  });

  test('uploading the files ahead of an upgrade reports a full disk once for each node', () => {
    const shrink = (node: SiteNode): SiteNode => ({
      ...node,
      facts: { ...node.facts, mounts: node.facts.mounts.map((mount) => ({ ...mount, freeBytes: 1e8 })) },
    });
    const change = (cluster: ObservedCluster): ObservedCluster => ({ ...cluster, workers: cluster.workers.map(shrink) });
    expect(planUpgrade({ change, isStaging: true }).refused).toMatchObject([{ code: 'upgrade.no-room', host: 'w1' }]);
  });

  test('is refused if objects of a removed alpha API are stored', () => {
    const { refused } = planUpgrade({
      answers: { 'v1alpha2/podgroups': '{"items":[{}]}', 'v1alpha2/workloads': '{"items":[]}' },
    });
    expect(refused).toMatchObject([{ code: 'upgrade.alpha-objects', params: { resources: ['podgroups'] } }]);
  });

  describe('CoreDNS', () => {
    const running = (image: string): Case => ({
      answers: {
        'deployment/coredns': JSON.stringify({ spec: { template: { spec: { containers: [{ name: 'coredns', image }] } } } }),
      },
    });
    const findDnsPatches = (steps: readonly Pick<PlannedOperation['steps'][number], 'resources'>[] = []): unknown[] =>
      steps
        .flatMap(({ resources }) => resources)
        .flatMap((one): unknown[] =>
          one.kind === 'command' && one.argv.includes('coredns')
            ? [JSON.parse(one.argv.at(-1)?.replace('--patch=', '') ?? '')]
            : [],
        );
    const imagePatch = (image: unknown) => ({ spec: { template: { spec: { containers: [{ name: 'coredns', image }] } } } });

    test('has only its image patched, and is rolled back after a failure', () => {
      const previous = 'registry.k8s.io/coredns/coredns:v1.0.0';
      const { steps, cleanup } = planUpgrade(running(previous));
      expect([findDnsPatches(steps), findDnsPatches(cleanup)]).toEqual([
        [imagePatch(expect.not.stringContaining('v1.0.0'))],
        [imagePatch(previous)],
      ]);
    });

    test.each(['registry.k8s.io/coredns/coredns:v9.0.0', 'example.com/coredns:v1.0.0'])(
      'is left on its custom or newer image %s, with a warning',
      (image) => {
        const { steps, warnings } = planUpgrade(running(image));
        expect([findDnsPatches(steps), codes(warnings).includes('upgrade.own-image')]).toEqual([[], true]);
      },
    );

    test('is not re-created if the operator has deleted it', () => {
      expect(findDnsPatches(planUpgrade({ answers: { 'deployment/coredns': '' } }).steps)).toEqual([]);
    });
  });

  describe('kube-proxy’s early ping', () => {
    const planWith = (env: readonly object[], cordons = '') => {
      const containers = [{ name: 'kube-proxy', image: 'registry.k8s.io/kube-proxy:v1.34.4', env }];
      const answers = {
        'daemonset/kube-proxy': JSON.stringify({ spec: { template: { spec: { containers } } } }),
        unschedulable: cordons,
      };
      return stepIds(planUpgrade({ answers }).steps).filter((id) => /^(configure-kube-proxy|drain)\/|@ping$/.test(id));
    };

    test('is rolled out before the first drain', () => {
      expect(planWith([{ name: 'NODE_NAME' }]).slice(0, 3)).toEqual([
        'configure-kube-proxy/m1',
        expect.stringMatching(/@ping$/),
        expect.stringMatching(/^drain/),
      ]);
    });

    test('keeps the value that a site has set', () => {
      expect(planWith([{ name: 'HTTP2_READ_IDLE_TIMEOUT_SECONDS' }])[0]).toMatch(/^drain/);
    });

    test('does not delay a node that an interrupted run has left cordoned', () => {
      expect(planWith([], 'w1 true/true\n')[0]).toBe('drain/w1');
    });
  });

  test("loads the new images into the masters' registry before any pod is replaced", () => {
    const ids = stepIds(planUpgrade({ spec: clusterSpec.parse({ ...buildTestSpec(), registry: { kind: 'cluster' } }) }).steps);
    expect(ids.filter((id) => /^(registry|upgrade-system-pods)\/m1$/.test(id))).toEqual([
      'registry/m1',
      'upgrade-system-pods/m1',
    ]);
  });

  test('reads the version of an unresponsive etcd member from its binary', () => {
    const change = (cluster: ObservedCluster): ObservedCluster => {
      const hosts = cluster.observed.hosts.map(({ etcd, ...host }) => ({
        ...host,
        ...(etcd && host.host !== 'm3' && { etcd: { ...etcd, version: '3.6.16' } }),
      }));
      return { ...cluster, observed: { ...cluster.observed, hosts } };
    };
    const ids = stepIds(planUpgrade({ change, answers: { 'etcd --version': 'etcd Version: 3.6.5\n' } }).steps);
    expect(ids.filter((id) => id.startsWith('upgrade-etcd/m3'))).toEqual(['upgrade-etcd/m3@3.6.16', 'upgrade-etcd/m3@3.7.0']);
  });
});

describe('a stacked etcd member', () => {
  const snapshotCounts = (version: string, extraArgs: object[] = []) => {
    const spec = buildTestSpec({ topology: 'stacked' });
    const kubeadm = { ...spec.merge.kubeadm, cluster: { etcd: { local: { extraArgs } } } };
    const site = buildTargetSite('1.34', { spec: clusterSpec.parse({ ...spec, merge: { ...spec.merge, kubeadm } }) });
    const { steps } = etcdStage(site, installed(site, '1.37.3', '3.5.24').slice(0, 3), version);
    return [...JSON.stringify(steps).matchAll(/name: snapshot-count\\n +value: \W*(\d+)/g)].map(([, count]) => count);
  };
  const own = [{ name: 'snapshot-count', value: '50000' }];

  test('takes frequent snapshots in its last 3.5 version, so that 3.6 does not replay the joins', () => {
    expect(snapshotCounts('3.5.35')).toEqual(['100', '100', '100']);
    expect(snapshotCounts('3.5.35', own)).toEqual(['100', '100', '100']);
  });

  test("has the spec's snapshot count in later versions", () => {
    expect(snapshotCounts('3.6.16')).toEqual([]);
    expect(snapshotCounts('3.6.16', own)).toEqual(['50000', '50000', '50000']);
  });
});

describe('after a failure', () => {
  const stacked = buildTargetSite('1.36', { spec: buildTestSpec({ topology: 'stacked' }) });
  const masters = (change: Record<string, Partial<InstalledVersions>> = {}) =>
    installed(stacked, '1.37.3', '3.6.16', change).slice(0, 3);

  test('a stacked etcd member is rolled back, unless it is the last to get a new minor version', () => {
    const { cleanup = [] } = etcdStage(stacked, masters(), '3.7.0');
    expect(cleanup.filter(({ kind }) => kind.title === 'roll-back-etcd').map(({ node }) => node.name)).toEqual(['m1', 'm2']);
  });

  test('a member that failed to start with its new version is retried first, without waiting for a quorum', () => {
    const [firstStep] = etcdStage(stacked, masters({ m2: { etcd: '3.7.0', isEtcdUnresponsive: true } }), '3.7.0').steps;
    const quorums = firstStep?.resources.flatMap((one, index) =>
      one.kind === 'health-check' && one.check.name === 'etcd-quorum' ? [index + 1] : [],
    );
    expect([firstStep?.node.name, quorums]).toEqual(['m2', [firstStep?.resources.length]]);
  });

  test('the rollback of a master with strict hardening restores the file versions that its previous API server reads', () => {
    const spec = { ...buildTestSpec(), hardening: 'strict' } as const;
    const site = { ...buildTargetSite('1.34', { spec }), previousSpecs: [withVersion(spec, '1.33.4')] };
    const { steps, cleanup } = controlPlaneStage(site, installed(site, '1.33.4').slice(0, 1), '1.34.4');
    const authConfigVersion = (value: unknown) => /(v1\w*)\\nkind: AuthenticationConfiguration/.exec(JSON.stringify(value))?.[1];
    expect([authConfigVersion(steps), authConfigVersion(cleanup)]).toEqual(['v1', 'v1beta1']);
  });
});
