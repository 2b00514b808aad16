import { createHash } from 'node:crypto';
import { type EncryptionConfig, parseEncryptionKeys } from '../../../shared/adopt/encryption.ts';
import {
  type CertificateUse,
  deriveLayout,
  directoryOf,
  findEtcdMember,
  findRuntime,
  findStaticPods,
  kubeletConfigPath,
  kubeletFlags,
  listCertificateUses,
  listDataDirectories,
  podFile,
  safePath,
  staticPodDirectory,
} from '../../../shared/adopt/layout.ts';
import {
  type HostCertificate,
  type HostSetup,
  isMaster,
  type ObservedHost,
  type Outcome,
} from '../../../shared/adopt/observed.ts';
import {
  type CertificateFile,
  hostOfUrl,
  parseCertificateFiles,
  parseProbe,
  telltalePaths,
} from '../../../shared/adopt/probe.ts';
import {
  certificatesScript,
  manifestsScript,
  pathsScript,
  probeScript,
  readyScript,
  resolveScript,
  storedPeersScript,
} from '../../../shared/adopt/scripts.ts';
import type { AdoptedHost } from '../../../shared/adopt/stored.ts';
import { evaluateBenchmark, scannedFiles } from '../../../shared/cluster/scan/items.ts';
import { parseKubeletConfiguration } from '../../../shared/cluster/scan/read.ts';
import type { ScannedItem } from '../../../shared/cluster/scan/scan.ts';
import { kubectl } from '../../../shared/model/host-layout.ts';
import { failsOnSwap } from '../../../shared/model/swap.ts';
import type { JsonObject } from '../../../shared/model/merge.ts';
import { address } from '../../../shared/model/scalars.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { probeWith } from '../node/facts.ts';
import type { Node } from '../node/node.ts';
import { read, run, statPaths } from '../node/verbs.ts';
import { describeCertificate, parseCertificatePem, splitPem } from '../secrets/pki/inspect.ts';
import { extractEvidence } from '../ssh/evidence.ts';
import { failureOf, queryEtcd } from './etcd.ts';

/** Manifests, kubeconfigs and certificates have a few thousand bytes. */
export const maxFileBytes = 256 * 1024;

interface InspectedSetup extends HostSetup, Pick<ObservedHost, 'clock' | 'skew'> {
  readonly kubelet: JsonObject | undefined;
}

/** Reads what runs on a host and how it is configured. Changes nothing. @throws {ProblemError} `node.*`, `ssh.*`, `root.*` */
export async function inspectSetup(node: Node, signal: AbortSignal): Promise<InspectedSetup> {
  // the ages of processes need the time just before the script
  const requests = [run(10, ['date', '+%s']), run(90, probeScript())] as const;
  const { facts, answers } = await probeWith(node, { programs: [], paths: telltalePaths, addresses: [] }, requests, signal);
  const [before, probed] = answers;
  const probe = parseProbe(probed.output, facts);
  const [clock, skew] = [Number.parseInt(before.output, 10) * 1000, facts.skewMs];
  if (probe === undefined || !Number.isFinite(clock))
    throw new ProblemError(
      problem('node.malformed', { verb: 'probe' }, { host: node.host, evidence: extractEvidence(probed.errors) }),
    );
  const [config] = await node.request([read(kubeletConfigPath(probe), maxFileBytes)], signal);
  const kubelet = parseKubeletConfiguration(config?.toString('utf8') ?? '');
  const [listing] = await node.request([run(30, manifestsScript(staticPodDirectory(probe, kubelet)))], signal);
  const paths = listing.output
    .split('\n')
    .filter((path) => /^\/\P{C}+$/u.test(path))
    .slice(0, 100);
  const texts = await node.request(
    paths.map((path) => read(path, maxFileBytes)),
    signal,
  );
  const { pods, otherPods } = findStaticPods(new Map(paths.map((path, index) => [path, texts[index]?.toString('utf8') ?? ''])));
  const [layout, runtime] = [deriveLayout(probe, kubelet, pods), findRuntime(probe, kubelet)];
  return { probe, clock, skew, kubelet, pods, otherPods, layout, runtime, etcd: findEtcdMember(probe, pods) };
}

/** The URL of a master's own API server. */
export function ownServerUrl({ pods, probe }: HostSetup): string {
  const flags = pods['kube-apiserver']?.flags;
  return `https://${flags?.get('advertise-address') ?? probe.addresses[0] ?? ''}:${flags?.get('secure-port') ?? 6443}`;
}

export const ownServerFlag = (setup: HostSetup): string => `--server=${ownServerUrl(setup)}`;

/** Whether an API server is ready: the one in admin.conf, or the one that `flags` name. */
export async function queryReady(
  node: Node,
  { layout }: HostSetup,
  flags: readonly string[],
  signal: AbortSignal,
): Promise<Outcome<object>> {
  const [result] = await node.request([run(30, readyScript(layout.kubectl, layout.adminConf, ...flags))], signal);
  if (result.status === 0) return { ok: true };
  // a server that rejects admin.conf, or fails another check than etcd's, may be serving others
  const mayServe = /Error from server|must be logged in/.test(result.errors) && !result.errors.includes('[-]etcd');
  return { ...failureOf(result), ...(mayServe && { isUnknown: true }) };
}

async function queryOwnServer(node: Node, setup: HostSetup, signal: AbortSignal): Promise<ObservedHost['apiServer']> {
  const ready = await queryReady(node, setup, [ownServerFlag(setup)], signal);
  if (!ready.ok) return ready;
  const query = kubectl(setup.layout, ownServerFlag(setup), 'get', 'namespace', 'kube-system', '-o', 'jsonpath={.metadata.uid}');
  const [{ status, output }] = await node.request([run(30, query)], signal);
  return { ok: true, uid: status === 0 ? /^\S{1,100}/.exec(output)?.[0] : undefined };
}

/** Resolves the symbolic links in a host's data directories and in its static pods' mounts. */
async function resolvePaths(node: Node, { probe, layout, runtime, etcd, otherPods }: HostSetup, signal: AbortSignal) {
  const directories = listDataDirectories(probe, layout, runtime, etcd);
  const paths = new Set([...directories, ...otherPods.flatMap(({ mounts }) => mounts).flatMap((path) => safePath(path) ?? [])]);
  const [{ output }] = await node.request([run(60, pathsScript(...paths))], signal);
  const lines = output.split('\n').map((line) => line.split(' '));
  const resolve = (path: string) => safePath(lines.find(([key, from]) => key === 'real' && from === path)?.[2]) ?? [];
  return {
    dataDirectories: directories.flatMap(resolve),
    otherPods: otherPods.map((pod) => ({ ...pod, mounts: pod.mounts.flatMap(resolve) })),
    keptData: lines.flatMap(([key, path = '']) => (key === 'kept' && directoryOf(path) === etcd?.dataDirectory ? [path] : [])),
  };
}

/** Reads a master's keys for encryption at rest. Their secrets are only hashed. */
export async function readEncryptionConfig(node: Node, host: ObservedHost, signal: AbortSignal): Promise<EncryptionConfig> {
  const path = podFile(host.pods['kube-apiserver'], 'encryption-provider-config');
  const [text, [state] = []] = path ? await node.request([read(path, maxFileBytes), statPaths([path])], signal) : [];
  const fingerprint = (secret: string) => createHash('sha256').update(secret.trim()).digest('hex').slice(0, 16);
  return {
    host: host.entry.name,
    keys: parseEncryptionKeys(text?.toString('utf8') ?? '', fingerprint),
    changed: state?.type === 'file' ? state.changed * 1000 - host.skew : undefined,
  };
}

/** Reads everything about a host that an assessment or an operation needs. Changes nothing, and no private key leaves the host. */
export async function inspectHost(node: Node, entry: AdoptedHost, signal: AbortSignal): Promise<ObservedHost> {
  const { kubelet, ...setup } = await inspectSetup(node, signal);
  const { layout, pods, etcd, probe } = setup;
  const uses = listCertificateUses(layout, pods, etcd);
  const directories = uses.flatMap(({ path, user }) => (user === 'authority' ? [directoryOf(path)] : []));
  const [listing] = await node.request(
    [run(60, certificatesScript(...new Set([...uses.map(({ path }) => path), ...directories])))],
    signal,
  );
  const files = parseCertificateFiles(listing.output);
  const fileAt = (path: string) => files.find((file) => file.path === path);
  const certificates = describeCertificates(files, uses, layout.adminConf);
  const [apiServer, endpointReady, etcdAnswer, scan, paths] = await Promise.all([
    isMaster(setup) ? queryOwnServer(node, setup, signal) : undefined,
    isMaster(setup) ? queryReady(node, setup, [], signal) : undefined,
    etcd && queryEtcd(node, setup, etcd, signal),
    scanHost(node, setup, kubelet, signal),
    resolvePaths(node, setup, signal),
  ]);
  // without a quorum, a member's database still names the other masters
  const [stored] =
    etcd && !etcdAnswer?.members ? await node.request([run(60, storedPeersScript(etcd.dataDirectory))], signal) : [];
  const hostsIn = (urls: string) => urls.split(/[,\n]/).map(hostOfUrl).filter(Boolean).slice(0, 50);
  const servers = hostsIn(pods['kube-apiserver']?.flags.get('etcd-servers') ?? '');
  const peers = hostsIn(etcdAnswer?.members?.join(',') ?? stored?.output ?? '');
  const kubeletUrl = fileAt(layout.kubeletConf)?.server;
  const adminUrl = fileAt(layout.adminConf)?.server;
  const resolve = await resolveNames(
    node,
    [...servers, ...peers, hostOfUrl(kubeletUrl ?? ''), hostOfUrl(adminUrl ?? '')],
    signal,
  );
  const locate = (url: string) => ({ url, address: resolve(hostOfUrl(url))[0] ?? '' });
  const pinOf = (file = '') => certificates.find(({ path }) => path === fileAt(file)?.realPath)?.pin;
  return {
    ...setup,
    ...paths,
    entry,
    failsOnSwap: failsOnSwap(kubeletFlags(probe), kubelet),
    certificates,
    embeddedAuthorities: describeEmbeddedAuthorities(files),
    authority: pinOf(`${layout.kubernetesPki}/ca.crt`),
    etcdAuthorities: { api: pinOf(podFile(pods['kube-apiserver'], 'etcd-cafile')), member: pinOf(etcd?.file('trusted-ca-file')) },
    kubeletServer: kubeletUrl === undefined ? undefined : locate(kubeletUrl),
    endpoint: adminUrl === undefined || endpointReady === undefined ? undefined : { ...locate(adminUrl), ready: endpointReady },
    apiServer,
    etcdStatus: etcdAnswer?.status,
    etcdMembers: etcdAnswer?.members,
    etcdServers: servers.flatMap(resolve),
    etcdPeers: [...new Set([...servers, ...peers].flatMap(resolve))],
    scan,
  };
}

/** Resolves names as this host does: installers put the endpoint's name into /etc/hosts. An unknown name has no address. */
async function resolveNames(node: Node, hosts: readonly string[], signal: AbortSignal): Promise<(host: string) => string[]> {
  const names = [...new Set(hosts)].filter((host) => host !== '' && !address.safeParse(host).success);
  const [result] = names.length === 0 ? [] : await node.request([run(60, resolveScript(...names))], signal);
  const found = new Map(result?.output.split('\n').map((line) => [line.split(' ')[0], line.split(' ')[1]]));
  return (host) => [address.safeParse(found.get(host) ?? host).data ?? []].flat();
}

/** Whether a certificate bears a CA's signature. */
export function isIssuedBy(pem: string, authority: string): boolean {
  const [certificate, issuer] = [parseCertificatePem(pem), parseCertificatePem(authority)];
  return certificate.issuer === issuer.subject && certificate.verify(issuer.publicKey);
}

/** The first certificate of each file, and each client certificate of a kubeconfig, if they belong to the cluster. */
function describeCertificates(
  files: readonly CertificateFile[],
  uses: readonly CertificateUse[],
  adminConf: string,
): HostCertificate[] {
  const all = [...new Set(files.map(({ realPath }) => realPath))].flatMap((path) => {
    const names = files.filter(({ realPath }) => realPath === path);
    const [file] = names;
    if (file === undefined || !path.startsWith('/')) return [];
    const users = uses.flatMap((use) => (names.some((name) => name.path === use.path) ? [use.user] : []));
    const keyPaths = [file.path.replace(/\.(crt|pem)$/, '.key'), file.path.replace(/\.pem$/, '-key.pem')];
    const keyPath = files.find((other) => other.hasKey && keyPaths.includes(other.path))?.path;
    const texts = [
      { text: file.pem, embedded: undefined },
      ...file.embedded.map((embedded) => ({ text: Buffer.from(embedded, 'base64').toString('utf8'), embedded })),
    ];
    return texts.flatMap(({ text, embedded }): HostCertificate[] => {
      const [pem] = splitPem(text);
      const fields = pem === undefined ? undefined : tryDescribe(pem);
      if (pem === undefined || fields === undefined) return [];
      return [
        { ...fields, path, users, pem, embedded, modified: file.modified * 1000, keyPath: fields.isCa ? keyPath : undefined },
      ];
    });
  });
  const authorities = all.filter(({ users }) => users.includes('authority'));
  const isOwn = ({ pem }: HostCertificate) => authorities.some((authority) => isIssuedBy(pem, authority.pem));
  const administrator = all.find(({ path }) => path === adminConf)?.subject;
  // root's kubeconfig may have other users and clusters, and a directory may have the host's other certificates
  return all.filter((one) =>
    one.path.endsWith('/.kube/config') ? one.subject === administrator && isOwn(one) : one.users.length > 0 || isOwn(one),
  );
}

const describeEmbeddedAuthorities = (files: readonly CertificateFile[]): HostCertificate[] =>
  [...new Map(files.map((file) => [file.realPath, file])).values()].flatMap(({ realPath: path, modified, embeddedAuthorities }) =>
    embeddedAuthorities.flatMap((embedded) => {
      const [pem = ''] = splitPem(Buffer.from(embedded, 'base64').toString('utf8'));
      const fields = path.startsWith('/') ? tryDescribe(pem) : undefined;
      return fields ? [{ ...fields, path, users: [], pem, embedded, modified: modified * 1000, keyPath: undefined }] : [];
    }),
  );

/** Undefined if the text is not a certificate. */
export function tryDescribe(
  pem: string,
): Pick<HostCertificate, 'subject' | 'pin' | 'isCa' | 'notBefore' | 'notAfter'> | undefined {
  try {
    const { subject, notBefore, notAfter, publicKeyPin: pin } = describeCertificate(pem);
    // the dates must fit a timestamp
    if (!/^\d{4}-/.test(notAfter.toISOString())) return undefined;
    return { subject, pin, isCa: parseCertificatePem(pem).ca, notBefore: notBefore.getTime(), notAfter: notAfter.getTime() };
  } catch {
    return undefined;
  }
}

async function scanHost(
  node: Node,
  setup: HostSetup,
  kubelet: JsonObject | undefined,
  signal: AbortSignal,
): Promise<ScannedItem[]> {
  const { layout, pods, etcd, probe } = setup;
  const locations = { layout, etcdData: etcd?.dataDirectory ?? '', cni: probe.cni && `/etc/cni/net.d/${probe.cni}` };
  const paths = [...scannedFiles(layout), locations.etcdData, locations.cni].filter(Boolean);
  const [states] = await node.request([statPaths(paths)], signal);
  const files = new Map(
    paths.map((path, index) => {
      const state = states[index];
      // a link's own mode says nothing about its target
      return [path, state === undefined || state.type === 'missing' || state.type === 'link' ? undefined : state];
    }),
  );
  const flags = new Map(
    [...Object.entries(pods), ...(etcd ? [['etcd', etcd] as const] : [])].map(([name, one]) => [name, one.flags]),
  );
  return evaluateBenchmark(
    { host: node.host, master: isMaster(setup), etcd: etcd !== undefined, files, flags, kubelet },
    locations,
  );
}
