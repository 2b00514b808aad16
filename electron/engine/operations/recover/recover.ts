import { type ClusterRecord, identityOf, inRecordedOrder, recordSchema } from '../../../../shared/cluster/record.ts';
import { differencesOf } from '../../../../shared/cluster/spec-differences.ts';
import { nics } from '../../../../shared/preflight/nics.ts';
import { answeringMasters, seenIn, stateOf } from '../../../../shared/cluster/state.ts';
import { draftOf } from '../../../../shared/spec/draft/draft-of.ts';
import { specOf } from '../../../../shared/spec/draft/spec.ts';
import { pkiNames } from '../../../../shared/model/pki-names.ts';
import { type Problem, problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { type Site, siteOf } from '../../../../shared/cluster/site.ts';
import { withAccessOf, withoutLogins } from '../../../../shared/spec/with-access.ts';
import { otherThanUploaded, uploadedQuery } from '../../../../shared/templates/uploaded-config.ts';
import { noBundle } from '../../bundle/no-bundle.ts';
import { type Observation, observeCluster } from '../../cluster/observe.ts';
import { identity, nodeAddressOf, nodeObjectOf } from '../../cluster/record.ts';
import { type Fleet, withFleet, type ConnectOptions } from '../../hosts/fleet.ts';
import { clusterMaterial, saveMaterial } from '../../cluster/material/cluster-material.ts';
import { run } from '../../node/verbs.ts';
import { describe } from '../../secrets/pki/inspect.ts';
import { savedAuthorities } from '../../secrets/pki/authorities.ts';
import { quickKubectl } from '../../cluster/health/kubernetes.ts';
import { isClusterSecret } from '../../secrets/vault.ts';
import { isBegun, saveRecord } from '../../workspace/record.ts';
import { adoptCluster, type Workspace } from '../../workspace/workspace.ts';
import { firstAsked } from '../first-asked.ts';
import { readMaterial } from './read-material.ts';
import { differ, nextGeneration, unknownGenerations } from '../../../../shared/cluster/generation.ts';
import type { NodeIdentity } from '../../../../shared/model/identity.ts';
import { mastersIn, newestIn, type ReadReplica, readReplicas } from '../../cluster/replicas.ts';
import { currentUser } from '../../hosts/reach.ts';
import { newRunId } from '../../workspace/run-id.ts';

export interface Recovering {
  /** A new workspace, of which nothing was deployed. */
  readonly workspace: Workspace;
  /** How the hosts are reached: one master is enough where the masters have the spec, else it is the whole spec. */
  readonly spec: ClusterSpec;
  /** The text of that spec, which is kept where it says the same as the cluster's own. */
  readonly yaml?: string;
  readonly reach: ConnectOptions;
  /** Secrets of the lost workspace's vault, of which those of the cluster are used. They are only stored if they fit the cluster. */
  readonly lost?: Readonly<Record<string, string>>;
  /** Called once all of it fits together, and before anything is kept. */
  readonly before?: (record: ClusterRecord) => Promise<void>;
  /** Whether the rows of that spec get the names that their nodes have; otherwise other names are refused. */
  readonly renames?: boolean;
}

/** What is known of the cluster again, and what is not. */
export interface Recovered {
  readonly record: ClusterRecord;
  readonly warnings: readonly Problem[];
}

/**
 * Makes a new workspace that of an existing cluster whose workspace was lost. Settings come from the spec that the masters keep, names of nodes
 * from Kubernetes, certificates and keys from the masters; a key that they do not have may be in the vault already. Hosts are not changed.
 * The record is written last, so that an interrupted recovery is just repeated.
 * @throws {ProblemError} `recover.*`, `check.node-address`, `ssh.*`, `root.*`, `pki.*`, `cluster.identity-unknown`
 */
export async function recover(
  { workspace, spec: typed, yaml, reach, lost = {}, before, renames = false }: Recovering,
  signal: AbortSignal,
): Promise<Recovered> {
  if (await isBegun(workspace.dir)) throw new ProblemError(problem('recover.in-use', { path: workspace.dir }));
  const applied = await withHosts(typed, reach, signal, (fleet) => appliedSpec(typed, fleet, signal));
  const given = applied && renames ? renamed(typed, applied) : typed;
  if (applied) refuseMisnamed(applied, given);
  const also = given.nodes.map(({ name }) => name);
  const spec = applied === undefined ? given : withAccessOf(applied, given, also);
  return withHosts(spec, reach, signal, async (fleet) => {
    const look = await observeCluster(spec, fleet, signal);
    const uid = uidIn(look);
    throwAll(nics.run(siteOf(spec, uid, look.facts, noBundle.manifest)).map((finding) => finding.problem));
    const seen = recordIn(uid, look, spec);
    const record = withHistory(seen, await readReplicas(uid, mastersIn(seen), fleet, signal));
    const known = { record, scope: following, first: firstAsked(look.observed, record) };
    const site = siteOf(record.spec, uid, look.facts, noBundle.manifest, known);
    await refuseOther(site, fleet, signal);

    const found = await readMaterial(site, fleet, signal);
    const { vault } = workspace;
    const kept = { ...(await vault.getAll((await vault.names()).filter(isClusterSecret))), ...lost };
    const pki = { certificates: found.certificates, secrets: { ...kept, ...found.secrets } };
    // what does not belong together is refused before anything is kept
    savedAuthorities((names) => ({ certificate: pki.certificates[names.certificate], key: pki.secrets[names.key] }), new Date());
    await before?.(record);
    await adoptCluster(workspace, { uid, name: record.spec.name });
    await saveMaterial(workspace, pki, undefined);
    // the operator's own certificate, which no host has
    await clusterMaterial({ workspace, site, secrets: reach.secrets }, new Date(), signal);
    await workspace.keepSpec(yaml !== undefined && isSame(record.spec, given) ? yaml : textOf(record.spec));
    await saveRecord(workspace.dir, record);
    return { record, warnings: [...fleet.unreachable, ...lacking(pki.certificates, pki.secrets)] };
  });
}

const following: Site['scope'] = {
  kind: 'follow',
  joining: new Set(),
  started: new Set(),
  settings: new Set(),
  ailing: new Set(),
  left: new Set(),
};

/** Does work with the hosts that answer. @throws {ProblemError} `ssh.*`, `root.*` if there are none */
const withHosts = <T>(
  spec: ClusterSpec,
  reach: ConnectOptions,
  signal: AbortSignal,
  work: (fleet: Fleet) => Promise<T>,
): Promise<T> =>
  withFleet(spec, reach, signal, (fleet) => {
    if (fleet.nodes.size === 0) throwAll(fleet.unreachable);
    return work(fleet);
  });

/**
 * The spec that the masters keep; undefined for a cluster of an earlier Barque. Only those are asked that the operator calls masters: another host
 * could say anything. How hosts are reached comes from the operator alone, or a host could ask for logins.
 */
async function appliedSpec(given: ClusterSpec, fleet: Fleet, signal: AbortSignal): Promise<ClusterSpec | undefined> {
  const masters = given.nodes.filter(({ roles }) => roles.includes('master')).map(({ name }) => name);
  const applied = (await readReplicas(undefined, masters, fleet, signal)).find((replica) => replica.applied)?.applied;
  return applied && withoutLogins(applied, given);
}

const isUid = (text: string): boolean => /^[0-9a-f]{32}$/.test(text);

/** The uid that all hosts are marked with. @throws {ProblemError} `recover.no-cluster`, `recover.several` */
function uidIn({ facts }: Observation): string {
  const marks = new Map([...facts].flatMap(([host, { cluster = '' }]) => (isUid(cluster) ? [[host, cluster] as const] : [])));
  const [uid, ...others] = new Set(marks.values());
  if (uid === undefined) throw new ProblemError(problem('recover.no-cluster', { hosts: [...facts.keys()] }));
  if (others.length > 0)
    throw new ProblemError(problem('recover.several', { marks: [...marks].map(([host, mark]) => `${host}: ${mark}`) }));
  return uid;
}

/** What the lost workspace knew of its nodes. @throws {ProblemError} `recover.not-standing`, `recover.unknown-nodes` */
function recordIn(uid: string, { observed, facts }: Observation, spec: ClusterSpec): ClusterRecord {
  const state = stateOf(uid, undefined, observed);
  if (answeringMasters(observed).length === 0 || state.kind !== 'standing')
    throw new ProblemError(problem('recover.not-standing', { state: state.kind }));
  const objects = observed.hosts.flatMap(({ api }) => (api?.kind === 'answers' ? [api.nodes] : []))[0] ?? [];
  const isRow = (address: string) => spec.nodes.some((row) => nodeAddressOf(row) === address);
  // kubelets write what is said here: none may have the address or the name of another node
  const isTwice = (one: (typeof objects)[number]) =>
    objects.some((other) => other !== one && (other.address === one.address || other.name === one.name));
  const strangers = objects.filter((one) => !isRow(one.address) || isTwice(one)).map(({ name, address }) => `${name} ${address}`);
  if (strangers.length > 0) throw new ProblemError(problem('recover.unknown-nodes', { nodes: strangers }));
  // a row that Kubernetes does not know has left since, or never joined
  const rows = spec.nodes.filter((row) => nodeObjectOf(row, observed) !== undefined);
  const own = { ...spec, nodes: rows };
  const nodes = rows.map((row) => {
    const name = nodeObjectOf(row, observed)?.name ?? facts.get(row.name)?.hostname ?? row.name;
    return identity(own, row, name, true, observed);
  });
  const founder = nodes.find(({ master }) => master)?.name ?? '';
  const seen = seenIn(observed);
  return { schema: recordSchema, stage: 'standing', founder, nodes, spec: own, left: [], ...(seen && { seen }) };
}

/** A recovered record with what only the masters' record knows, such as a change that was not finished. */
function withHistory(seen: ClusterRecord, replicas: readonly ReadReplica[]): ClusterRecord {
  const held = newestIn(replicas)?.record();
  if (held === undefined) return seen;
  const same = ({ name, nodeAddress }: NodeIdentity) =>
    held.nodes.find((one) => one.name === name && one.nodeAddress === nodeAddress && one.joined);
  const founder = identityOf(seen, held.founder) ? held.founder : seen.founder;
  const record = {
    ...held,
    founder,
    spec: seen.spec,
    seen: seen.seen,
    nodes: inRecordedOrder(seen.nodes, held).map((node) => same(node) ?? node),
  };
  const others = unknownGenerations(record, replicas);
  const earlier = [...others, ...(held.generations ?? [])];
  return others.length > 0 || differ(held, record)
    ? nextGeneration(record, earlier, { run: newRunId(), by: currentUser() })
    : record;
}

/** The rows with the names of their nodes. */
const renamed = (typed: ClusterSpec, applied: ClusterSpec): ClusterSpec => ({
  ...typed,
  nodes: typed.nodes.map((row) => ({
    ...row,
    name: applied.nodes.find((one) => nodeAddressOf(one) === nodeAddressOf(row))?.name ?? row.name,
  })),
});

/** A row with the name of another node would lead to its host. @throws {ProblemError} `recover.other-spec` */
function refuseMisnamed(applied: ClusterSpec, given: ClusterSpec): void {
  const differences = given.nodes.flatMap((row) => {
    const own = applied.nodes.find((one) => nodeAddressOf(one) === nodeAddressOf(row));
    return own === undefined || own.name === row.name ? [] : [`nodes.name ${nodeAddressOf(row)}: ${own.name} != ${row.name}`];
  });
  if (differences.length > 0) throw new ProblemError(problem('recover.other-spec', { differences }));
}

/** @throws {ProblemError} `recover.other-spec` where the cluster's own configuration says something else than the spec */
async function refuseOther(site: Site, { nodes }: Fleet, signal: AbortSignal): Promise<void> {
  const [answer] =
    (await nodes.get(site.first.name)?.ask([run(10, quickKubectl(site.first.layout, ...uploadedQuery))], signal)) ?? [];
  const other = otherThanUploaded(site, site.first, answer?.output ?? '') ?? [];
  if (other.length > 0) throw new ProblemError(problem('recover.other-spec', { differences: other }));
}

/** Whether a spec has the same nodes and settings as the one that was applied. */
const isSame = (applied: ClusterSpec, given: ClusterSpec): boolean => {
  const names = applied.nodes.map(({ name }) => name);
  return names.every((name) => given.nodes.some((row) => row.name === name)) && differencesOf(applied, given, names).length === 0;
};

/** The text of a spec, with only what differs from the defaults. */
export function textOf(spec: ClusterSpec): string {
  const made = specOf(draftOf(spec));
  if ('problems' in made) throw new Error('a spec that was applied is valid');
  return made.text;
}

/** What cannot be read from the masters. */
function lacking(certificates: Readonly<Record<string, string>>, secrets: Readonly<Record<string, string>>): Problem[] {
  if (secrets[pkiNames.etcdAuthority.key] !== undefined) return [];
  const ends = Object.entries(certificates).flatMap(([name, pem]) =>
    /^pki\.etcd\..+\.crt$/.test(name) ? [describe(pem).notAfter.toISOString()] : [],
  );
  return [problem('recover.no-etcd-key', { until: ends.sort()[0] ?? '' })];
}
