// Lists, specs and hosts as people have them. A new case is a file in test/fixtures/cases; read what `-u` records for it.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readSpec } from '../../electron/engine/use-cases/workspaces.ts';
import { runChecks } from '../../shared/preflight/run.ts';
import { decodeFile } from '../../shared/spec/import/decode-file.ts';
import { told } from '../../shared/spec/import/told.fixture.ts';
import type { HostFacts } from '../../shared/model/facts.ts';
import { planSite } from '../../shared/operations/planner/plan.ts';
import { type Problem, ProblemError } from '../../shared/problems/problem.ts';
import { clusterSpec } from '../../shared/spec/cluster-spec.ts';
import { siteOf } from '../../shared/cluster/site.ts';
import { card, type Change, siteWith } from '../fixtures/findings.ts';
import { bundleOf, clusterUid, factsOf, specOf } from '../fixtures/site.ts';

const top = 'test/fixtures/cases';
const casesIn = (folder: string) => readdirSync(`${top}/${folder}`).map((name) => `${folder}/${name}`);

/** Abbreviated, so that a new setting changes no record. */
const specKeys = Object.keys(clusterSpec.shape).join(' ');
const lineOf = ({ code, host, params }: Problem) =>
  [code, host ?? [], ...Object.values(params)].flat().join(' ').replace(specKeys, '(all keys of a spec)');
function refusalOf(error: unknown): string[] {
  if (error instanceof ProblemError) return error.problems.map(lineOf);
  throw error;
}

test.each(casesIn('lists'))('%s', (name) => {
  const decoded = decodeFile(readFileSync(`${top}/${name}`));
  expect('text' in decoded ? told(decoded.text) : decoded).toMatchSnapshot();
});

test.each(casesIn('specs'))('%s', async (name) => {
  expect(await readSpec(`${top}/${name}`).then(() => 'valid', refusalOf)).toMatchSnapshot();
});

/** What the checks find for a spec, with the hosts and the bundle of the sound one. */
async function findingsOf(name: string): Promise<string[]> {
  const { spec: sound } = await readSpec(`${top}/sites/sound.yaml`);
  const defaultRoute = { card: 'eth0', gateway: '10.90.0.1' };
  const facts = sound.nodes.map(
    ({ name: host, nodeAddress = '' }) =>
      [host, factsOf(host, nodeAddress, { cards: [card('eth0', nodeAddress, 16)], defaultRoute })] as const,
  );
  const site = siteOf((await readSpec(`${top}/${name}`)).spec, clusterUid, new Map(facts), bundleOf(sound));
  const findings = runChecks(site);
  // what the checks let through can be planned
  if (findings.every(({ severity }) => severity === 'warning')) planSite(site);
  return [...new Set(findings.map(({ severity, problem }) => [severity, problem.code, problem.host ?? []].flat().join(' ')))];
}

test.each(casesIn('sites'))('%s', async (name) => {
  expect(await findingsOf(name).catch(refusalOf)).toMatchSnapshot();
});

const { kubernetes, storage } = specOf();
const on = (m1: Partial<HostFacts>, spec: Change['spec'] = {}): Change => ({ facts: { m1 }, spec });
const disk = (path: string, type = 'ext4', freeBytes = 8e10) => ({ path, type, sizeBytes: 1e11, freeBytes });
const etcdApart = { storage: { ...storage, etcd: '/etcd' } };

test.each([
  ['no vxlan', 'check.modules', on({ missingModules: ['vxlan'] })],
  ['etcd on NFS', 'check.etcd-disk', on({ mounts: [disk('/'), disk('/etcd', 'nfs4')] }, etcdApart)],
  ['a full disk for etcd', 'check.space', on({ mounts: [disk('/'), disk('/etcd', 'ext4', 1e7)] }, etcdApart)],
  ['what Calico left', 'check.cni-configuration', on({ cniConfigurations: ['10-calico.conflist'] })],
  ['fapolicyd', 'check.fapolicyd', on({ present: ['/run/fapolicyd.pid'] })],
  ['old data of etcd', 'check.leftovers', on({ present: ['/data/etcd/member'] }, { storage: { ...storage, root: '/data' } })],
  [
    'an old kernel',
    'check.kernel',
    on({ kernel: '4.18.0-553.el8_10.x86_64' }, { kubernetes: { ...kubernetes, version: '1.32.4' } }),
  ],
])('a host with %s is stopped by %s', (_, code, change) => {
  expect(runChecks(siteWith(change)).filter(({ problem }) => problem.code === code)).toMatchObject([
    { severity: 'blocker', problem: { host: 'm1' } },
  ]);
});

test.each([
  ['no nameserver', 'nameserver ', on({ resolver: { path: '/etc/resolv.conf', servers: [] } })],
  ['NetworkManager', 'NM_UNMANAGED', on({})],
  ['iptables.service', 'add_iptables', on({ firewalls: ['iptables'] })],
  ['few inotify instances', 'fs.inotify.max_user_instances', on({})],
  ['no localhost in /etc/hosts', '127.0.0.1 localhost', on({})],
  ['swap', 'swap-off', on({ swapBytes: 1e9 })],
])('the plan for a host with %s has %j', (_, text, change) => {
  expect(JSON.stringify(planSite(siteWith(change)).steps.filter(({ host }) => host === 'm1')).includes(text)).toBe(true);
});
