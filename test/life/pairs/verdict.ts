import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { nodeAddressOf } from '../../../electron/engine/cluster/record.ts';
import { memoized } from '../../../electron/engine/util/memoized.ts';
import { sitePaths } from '../../../electron/engine/simulator/two-operators.fixture.ts';
import { splitCertificates } from '../../../electron/engine/simulator/machine/tls.ts';
import { layout } from '../../../shared/model/layout.ts';
import { apiPort } from '../../../shared/spec/resolve.ts';
import type { Failure } from './follow.ts';
import { listCodes, type Trial } from './trial.ts';

// Checks a cluster that Barque calls healthy, with kubectl and independent of Barque.

/** Each master's own API server is asked: two etcd clusters would give different answers. */
async function findLostWrites(trial: Trial): Promise<string | undefined> {
  const { site, memory } = trial;
  if (!(await trial.write())) return 'the cluster takes no writes';
  for (const master of site.masters) {
    const server = `https://${nodeAddressOf(await site.describeHost(master))}:${apiPort(await trial.spec())}`;
    const found = (await trial.kubectl(master, '--server', server, 'get', 'secrets', '-o', 'name'))?.split('\n');
    if (!found) return 'an API server does not list Secrets';
    const lost = memory.writes.filter((name) => !found.includes(`secret/${name}`));
    if (lost.length === 0) continue;
    site.say(`${master} lacks ${lost.join(', ')}`);
    return lost.some((name) => memory.backedUp.includes(name)) ? 'also from before the backup' : 'from after the backup';
  }
  return undefined;
}

async function findBrokenPromise({ site, memory }: Trial): Promise<string | undefined> {
  const [master] = site.masters;
  const current = (await site.readFile(master, layout.adminConf)) ?? assert.fail('no admin.conf');
  /** Whether the old kubeconfig works, with these fields of the current one. */
  const worksWith = async (...fields: readonly string[]): Promise<boolean> => {
    const path = '/run/old.conf';
    const lines = fields.map((field) => new RegExp(`\\b${field}: .*`));
    await site.writeFile(
      master,
      path,
      lines.reduce((text, line) => text.replace(line, line.exec(current)?.[0] ?? ''), memory.oldKubeconfig),
    );
    return (await site.run(master, [layout.kubectl, '--kubeconfig', path, 'get', 'namespaces'])) !== undefined;
  };
  if (memory.oldCredentials === 'must fail')
    return (await worksWith('server', 'certificate-authority-data')) ? 'a certificate of the dropped CA is accepted' : undefined;
  const isPromised = memory.oldCredentials === 'work' && memory.deletedBy === undefined;
  return isPromised && !(await worksWith('server')) ? 'a kubeconfig from before fails, and no confirmation said so' : undefined;
}

const publicKeyOf = memoized((pem) => new X509Certificate(pem).publicKey.export({ type: 'spki', format: 'pem' }));
const listKeys = (text = ''): string => String([...new Set(splitCertificates(text).map(publicKeyOf))].sort());

/** Joining nodes and aggregated APIs trust what these ConfigMaps have, so that must be the masters' CAs and no others. */
async function findWrongPublishedCa(trial: Trial): Promise<string | undefined> {
  const [master] = trial.site.masters;
  const published = (namespace: string, name: string, key: string) =>
    trial.kubectl(master, '--namespace', namespace, 'get', 'configmap', name, '-o', `jsonpath={.data.${key}}`);
  const info = /certificate-authority-data: (\S+)/.exec(
    (await published('kube-public', 'cluster-info', 'kubeconfig')) ?? '',
  )?.[1];
  const authentication = 'extension-apiserver-authentication';
  const bundles = [
    ['cluster-info', 'ca', Buffer.from(info ?? '', 'base64').toString()],
    [authentication, 'ca', await published('kube-system', authentication, 'client-ca-file')],
    [authentication, 'front-proxy-ca', await published('kube-system', authentication, 'requestheader-client-ca-file')],
  ] as const;
  for (const [name, file, bundle] of bundles)
    if (listKeys(bundle) !== listKeys(await trial.site.readFile(master, `${layout.kubernetesPki}/${file}.crt`)))
      return `${name} differs from ${file}.crt`;
  return undefined;
}

/** kube-proxy and joining nodes reach the API at the address in these ConfigMaps. */
async function findOldEndpoint(trial: Trial): Promise<string | undefined> {
  const { address, port } = (await trial.spec()).endpoint;
  for (const [namespace, name] of [
    ['kube-system', 'kube-proxy'],
    ['kube-public', 'cluster-info'],
  ] as const) {
    const text = await trial.kubectl(trial.site.masters[0], '--namespace', namespace, 'get', 'configmap', name, '-o', 'json');
    if (text?.includes(`https://${address}:${port}`) !== true) return `${name} lacks the endpoint`;
  }
  return undefined;
}

/**
 * Files of the site's own, in and next to each directory that Barque uses. New ones in the omitted directories count as a plugin's,
 * or the kubelet deletes them.
 */
const listSiteFiles = async (trial: Trial): Promise<string[]> =>
  sitePaths({ spec: await trial.spec() }, 'site').filter(
    (path) => !/^\/var\/(lib\/(cni\/\w+|kubelet\/plugins|etcd)|log\/pods)\//.test(path),
  );

const hostsWithSiteFiles = ({ site }: Trial): string[] => [...new Set([site.masters[1], site.members[1], site.worker])];

export async function writeSiteFiles(trial: Trial): Promise<void> {
  for (const host of hostsWithSiteFiles(trial))
    for (const path of await listSiteFiles(trial)) await trial.site.writeFile(host, path, 'theirs');
}

async function findLostSiteFile(trial: Trial): Promise<string | undefined> {
  const paths = await listSiteFiles(trial);
  for (const host of hostsWithSiteFiles(trial).filter((one) => !trial.memory.reinstalled.includes(one))) {
    if ((await trial.site.run(host, ['cat', ...paths])) === 'theirs'.repeat(paths.length)) continue;
    for (const path of paths) if ((await trial.site.readFile(host, path)) !== 'theirs') return path;
  }
  return undefined;
}

/** One apply must leave a cluster that equals a new one of its spec. */
async function findDifferenceFromNew(trial: Trial): Promise<string | undefined> {
  const { site } = trial;
  if (!site.compareWithNew) return undefined;
  const bundle = await trial.bundle();
  const apply = () => trial.run(['apply', '-b', bundle, '--allow-restarts']);
  let applied = await apply();
  // the other copy has changed the cluster, and `status` needs no sync
  if (applied.problems.some(({ code }) => code === 'workspace.stale')) {
    await trial.run(['workspace', 'sync']);
    applied = await apply();
  }
  if (applied.status !== 0) return `the apply fails: ${listCodes(applied).join(' ')}`;
  const differences = await site.compareWithNew(await trial.spec(), bundle);
  for (const difference of differences) site.say(`  ${difference}`);
  return differences[0];
}

const checks = [
  ['lost writes', findLostWrites],
  ['credentials', findBrokenPromise],
  ['published CAs', findWrongPublishedCa],
  ['old endpoint', findOldEndpoint],
  ['site files', findLostSiteFile],
  ['not converged', findDifferenceFromNew],
] as const;

export async function checkPromises(trial: Trial): Promise<Failure | undefined> {
  for (const [kind, check] of checks) {
    // the simulated adopted cluster checks no credentials, and has no ConfigMaps
    if (trial.site.adopted && kind !== 'lost writes' && kind !== 'site files') continue;
    const cause = await check(trial);
    if (cause !== undefined) return { kind, cause };
  }
  return undefined;
}
