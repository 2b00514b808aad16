// Realistic node lists, specs and hosts. To add a case, add a file to test/fixtures/cases and review the snapshot that `-u` writes.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readSpec } from '../../electron/engine/use-cases/workspaces.ts';
import { runChecks } from '../../shared/preflight/run.ts';
import { decodeFile } from '../../shared/spec/import/decode-file.ts';
import { summarizeImport } from '../../shared/spec/import/summary.fixture.ts';
import type { HostFacts } from '../../shared/model/facts.ts';
import { planSite } from '../../shared/operations/planner/plan.ts';
import { type Problem, ProblemError } from '../../shared/problems/problem.ts';
import { clusterSpec } from '../../shared/spec/cluster-spec.ts';
import { assembleSite } from '../../shared/cluster/site.ts';
import { buildNic, type SiteOverrides, buildTestSite } from '../fixtures/findings.ts';
import { buildTestBundle, clusterUid, buildHostFacts, buildTestSpec } from '../fixtures/site.ts';

const casesFolder = 'test/fixtures/cases';
const listCases = (folder: string) => readdirSync(`${casesFolder}/${folder}`).map((name) => `${folder}/${name}`);

/** Abbreviated, so that a new setting changes no snapshot. */
const specKeys = Object.keys(clusterSpec.shape).join(' ');
const formatProblem = ({ code, host, params }: Problem) =>
  [code, host ?? [], ...Object.values(params)].flat().join(' ').replace(specKeys, '(all keys of a spec)');
function formatError(error: unknown): string[] {
  if (error instanceof ProblemError) return error.problems.map(formatProblem);
  throw error;
}

test.each(listCases('lists'))('imports the node list %s', (name) => {
  const decoded = decodeFile(readFileSync(`${casesFolder}/${name}`));
  expect('text' in decoded ? summarizeImport(decoded.text) : decoded).toMatchSnapshot();
});

test.each(listCases('specs'))('validates the spec %s', async (name) => {
  expect(await readSpec(`${casesFolder}/${name}`).then(() => 'valid', formatError)).toMatchSnapshot();
});

/** The preflight findings for a spec, with the hosts and the bundle of the valid spec sound.yaml. */
async function runPreflight(name: string): Promise<string[]> {
  const { spec: validSpec } = await readSpec(`${casesFolder}/sites/sound.yaml`);
  const defaultRoute = { card: 'eth0', gateway: '10.90.0.1' };
  const facts = validSpec.nodes.map(
    ({ name: host, nodeAddress = '' }) =>
      [host, buildHostFacts(host, nodeAddress, { cards: [buildNic('eth0', nodeAddress, 16)], defaultRoute })] as const,
  );
  const site = assembleSite(
    (await readSpec(`${casesFolder}/${name}`)).spec,
    clusterUid,
    new Map(facts),
    buildTestBundle(validSpec),
  );
  const findings = runChecks(site);
  // a site that passes the preflight checks must be plannable
  if (findings.every(({ severity }) => severity === 'warning')) planSite(site);
  return [...new Set(findings.map(({ severity, problem }) => [severity, problem.code, problem.host ?? []].flat().join(' ')))];
}

test.each(listCases('sites'))('runs the preflight checks for %s', async (name) => {
  expect(await runPreflight(name).catch(formatError)).toMatchSnapshot();
});

const { kubernetes, storage } = buildTestSpec();
const onMaster = (m1: Partial<HostFacts>, spec: SiteOverrides['spec'] = {}): SiteOverrides => ({ facts: { m1 }, spec });
const disk = (path: string, type = 'ext4', freeBytes = 8e10) => ({ path, type, sizeBytes: 1e11, freeBytes });
const separateEtcdDisk = { storage: { ...storage, etcd: '/etcd' } };

test.each([
  ['no vxlan', 'check.modules', onMaster({ missingModules: ['vxlan'] })],
  ['etcd on NFS', 'check.etcd-disk', onMaster({ mounts: [disk('/'), disk('/etcd', 'nfs4')] }, separateEtcdDisk)],
  ['a full disk for etcd', 'check.space', onMaster({ mounts: [disk('/'), disk('/etcd', 'ext4', 1e7)] }, separateEtcdDisk)],
  ['a leftover Calico configuration', 'check.cni-configuration', onMaster({ cniConfigurations: ['10-calico.conflist'] })],
  ['fapolicyd', 'check.fapolicyd', onMaster({ present: ['/run/fapolicyd.pid'] })],
  ['old etcd data', 'check.leftovers', onMaster({ present: ['/data/etcd/member'] }, { storage: { ...storage, root: '/data' } })],
  [
    'an old kernel',
    'check.kernel',
    onMaster({ kernel: '4.18.0-553.el8_10.x86_64' }, { kubernetes: { ...kubernetes, version: '1.32.4' } }),
  ],
])('a host with %s is blocked by %s', (_, code, change) => {
  expect(runChecks(buildTestSite(change)).filter(({ problem }) => problem.code === code)).toMatchObject([
    { severity: 'blocker', problem: { host: 'm1' } },
  ]);
});

test.each([
  ['no nameserver', 'nameserver ', onMaster({ resolver: { path: '/etc/resolv.conf', servers: [] } })],
  ['NetworkManager', 'NM_UNMANAGED', onMaster({})],
  ['iptables.service', 'add_iptables', onMaster({ firewalls: ['iptables'] })],
  ['few inotify instances', 'fs.inotify.max_user_instances', onMaster({})],
  ['no localhost in /etc/hosts', '127.0.0.1 localhost', onMaster({})],
  ['swap', 'swap-off', onMaster({ swapBytes: 1e9 })],
])('the plan for a host with %s contains %j', (_, text, change) => {
  expect(JSON.stringify(planSite(buildTestSite(change)).steps.filter(({ host }) => host === 'm1')).includes(text)).toBe(true);
});
