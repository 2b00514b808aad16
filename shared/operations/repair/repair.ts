import type { Leaf } from '../../cluster/certificates/leaves.ts';
import type { Site } from '../../cluster/site.ts';
import type { Assessment, Evidence } from '../../health/assess.ts';
import type { Diagnosis, Fix } from '../../health/diagnosis.ts';
import { markers } from '../../health/inspection.ts';
import { etcdSettingsPath, etcdUser } from '../../health/tracked.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { idsOf } from '../planner/components.ts';
import { images } from '../planner/images.ts';
import { healthCheck } from '../planner/restart.ts';
import { apiOutage, leaderLast, rollingUpdate } from '../planner/rolling-update.ts';
import type { StepDraft } from '../planner/step.ts';
import { keptData } from '../restore/new-member.ts';
import { addOnFixed, networkPodReplaced } from './add-ons.ts';
import type { RepairRequest } from './definition.ts';
import { memberHeldBack, rebuiltMember } from './etcd-member.ts';
import { costOf, fixedOn, memberStarted, type Patient, reconnected, type Repairing } from './node.ts';
import { sourceFor, workDirectory } from './sources.ts';
import * as kinds from './steps.ts';
import { clusterHealthy } from '../../plan/steps/health-checks.ts';
import { layout } from '../../model/layout.ts';

export interface RepairOptions extends Pick<RepairRequest, 'nodes' | 'discardEdits'>, Pick<Repairing, 'ordered'> {
  /** Whether the site's bundle has the running version of Kubernetes. */
  readonly hasBundle: boolean;
}

export interface RepairPlan {
  readonly refused: readonly Problem[];
  /** What it leaves out, and where it keeps old data. */
  readonly warnings: readonly Problem[];
  /** Empty if there is nothing to repair. */
  readonly steps: readonly StepDraft[];
  /** The certificates that its steps install. */
  readonly leaves: readonly Leaf[];
  /** The hosts that it leaves as they are, although they have findings. */
  readonly excused: readonly string[];
}

/** A node with what is to be fixed on it. */
interface Case {
  readonly patient: Patient;
  readonly fixes: readonly Fix[];
}

const nameOf = (fix: Fix): string =>
  fix.kind === 'file' ? fix.file.path : 'path' in fix ? fix.path : 'object' in fix ? fix.object : fix.kind;

/**
 * Plans a repair from the findings of the health check. Pure. First every node gets back what is lost or stopped, which interrupts
 * nothing and needs no API. Then a damaged etcd member is rebuilt. Last comes what restarts a working part of the control plane, as a rolling update.
 */
export function planRepair(found: Site, health: Evidence & Assessment, options: RepairOptions): RepairPlan {
  const { ordered, nodes: only = [], discardEdits = false } = options;
  const isSettled = health.status.condition?.kind !== 'upgrade-paused';
  const hasBundle = options.hasBundle && isSettled;
  const isWanted = ({ fix, isEdit, problem: { host } }: Diagnosis): boolean =>
    fix !== undefined && (discardEdits || !isEdit) && (only.length === 0 || host === undefined || only.includes(host));
  const byHost = new Map<string | undefined, Diagnosis[]>();
  for (const one of health.diagnoses) byHost.set(one.problem.host, [...(byHost.get(one.problem.host) ?? []), one]);
  const fixesOn = (host: string | undefined): Fix[] =>
    (byHost.get(host) ?? []).flatMap((one) => (isWanted(one) && one.fix) || []);
  const blockersOn = (host: string): string[] =>
    (byHost.get(host) ?? []).filter((one) => one.blocksRestart && !isWanted(one)).map((one) => one.problem.code);

  const examined = new Map(health.nodes.map((one) => [one.node.name, one]));
  const patients = found.nodes.flatMap((node): Patient[] => {
    const [one, components] = [examined.get(node.name), health.components.get(node.name)];
    return one && components && blockersOn(node.name).length === 0 ? [{ ...one, node, components }] : [];
  });
  const site = onlyWith(found, patients);
  const repairing: Repairing = { site, ordered, source: sourceFor(site, hasBundle, isSettled) };
  const excused = site.away.map(({ name }) => name);
  const warnings = excused
    .filter((host) => fixesOn(host).length > 0)
    .map((host) => problem('repair.skips-host', { reasons: blockersOn(host) }, { host }));
  const needsBundle = (what: readonly string[], host?: string): void => {
    if (what.length > 0) warnings.push(problem('repair.needs-bundle', { what, version: site.spec.kubernetes.version }, { host }));
  };
  const hasAllMasters = !site.away.some(({ master }) => master);

  const cases = patients.flatMap((patient): Case[] => {
    const { name: host } = patient.node;
    const all = fixesOn(host);
    const lacksSource = (fix: Fix): boolean =>
      fix.kind === 'images'
        ? !hasBundle
        : fix.kind === 'file' && fix.file.kind !== 'cni' && repairing.source(patient, fix.file) === undefined;
    const isRisky = (fix: Fix): boolean =>
      !hasAllMasters && (costOf(patient, fix) !== undefined || (fix.kind === 'etcd-member' && fix.how !== 'learner'));
    needsBundle(all.filter(lacksSource).map(nameOf), host);
    if (all.some(isRisky)) warnings.push(problem('repair.risks-quorum', { what: all.filter(isRisky).map(nameOf) }, { host }));
    const fixes = all.filter((fix) => !lacksSource(fix) && !isRisky(fix));
    return fixes.length > 0 ? [{ patient, fixes }] : [];
  });
  const ofImages = hasBundle && cases.some(({ fixes }) => fixes.some(({ kind }) => kind === 'images')) ? images(site) : [];
  const isDamaged = (host: string): boolean =>
    (byHost.get(host) ?? []).some(
      ({ problem: { code, params } }) => code === 'health.etcd-member-damaged' && params['how'] !== 'learner',
    );
  const restoring = [true, false].flatMap((master) =>
    cases
      .filter(({ patient }) => patient.node.master === master)
      .flatMap((one) => restoreStep(repairing, one, isDamaged(one.patient.node.name), ofImages)),
  );

  const starting = cases.flatMap(({ patient, fixes }): StepDraft[] => {
    const resources = isDamaged(patient.node.name) ? [] : memberStarted(repairing, patient, fixes);
    return resources.length === 0 ? [] : [{ phase: 'etcd', kind: kinds.startMember, node: patient.node, resources }];
  });

  const isOfEtcd = (fix: Fix): boolean =>
    (fix.kind === 'file' ? fix.file.user : fix.kind === 'start' && fix.unit) === etcdUser(site.spec, layout);
  const isEtcdBack = cases.some(({ patient, fixes }) => patient.components.get('etcd') === 'no' && fixes.some(isOfEtcd));
  const reconnecting = patients
    .filter(({ node: { name }, components }) => isEtcdBack && components.get('kube-apiserver') === 'no' && !isDamaged(name))
    .filter(({ node }) => only.length === 0 || only.includes(node.name))
    .map(({ node }): StepDraft => ({
      phase: 'etcd',
      kind: kinds.reconnectMember,
      node,
      resources: reconnected(repairing, node),
    }));

  const members = cases.flatMap(({ patient, fixes }) =>
    fixes.flatMap((fix) => (fix.kind === 'etcd-member' ? [{ patient, how: fix.how }] : [])),
  );
  const donor = patients.find(
    ({ node, components }) => components.get('etcd') === 'yes' && !members.some(({ patient }) => patient.node === node),
  );
  const rebuilding = members.slice(0, 1).flatMap(({ patient, how }) => {
    const { node } = patient;
    const steps = donor && rebuiltMember(repairing, patient, how, donor.node);
    if (steps === undefined) needsBundle([etcdSettingsPath(site.spec, layout)], node.name);
    else if (how !== 'learner')
      warnings.push(problem('repair.keeps-etcd-data', { path: keptData(node, ordered) }, { host: node.name }));
    return steps ?? [];
  });

  const turns = new Map(
    cases.filter(({ patient, fixes }) => fixes.some((fix) => costOf(patient, fix))).map((one) => [one.patient.node, one]),
  );
  const update = { phase: 'control-plane', kind: kinds.restartRepaired, back: kinds.returnRepaired, needs: [] } as const;
  const rolling = rollingUpdate(site, leaderLast(health, [...turns.keys()]), update, (node) => {
    const { patient, fixes = [] } = turns.get(node) ?? {};
    const costing = (cost: 'etcd' | 'api') =>
      patient
        ? fixedOn(
            repairing,
            patient,
            fixes.filter((fix) => costOf(patient, fix) === cost),
            cost,
          )
        : [];
    return { releasesVip: true, etcdChanges: costing('etcd'), changes: costing('api') };
  });
  if (turns.size > 0) warnings.push(...apiOutage(site));

  const throughApi = [
    ...[...fixesOn(undefined), ...cases.flatMap(({ fixes }) => fixes)].flatMap((fix) => {
      const resources = addOnFixed(site, fix, hasBundle);
      if (resources === undefined) needsBundle([nameOf(fix)]);
      return resources ?? [];
    }),
    ...cases.flatMap(({ patient, fixes }) =>
      fixes.some((fix) => fix.kind === 'file' && fix.file.kind === 'cni')
        ? networkPodReplaced(site, health.workloads, patient.node)
        : [],
    ),
  ];
  const addOns: StepDraft[] =
    throughApi.length === 0 ? [] : [{ phase: 'add-ons', kind: kinds.repairAddOns, node: site.first, resources: throughApi }];

  const work = [...restoring, ...starting, ...reconnecting, ...rebuilding, ...rolling, ...addOns];
  const clearing = [
    ...new Set(
      work
        .filter(({ resources }) => resources.some((one) => 'path' in one && one.path.startsWith(workDirectory)))
        .map(({ node }) => node),
    ),
  ].map((node): StepDraft => ({
    phase: 'hand-over',
    kind: kinds.clearRepair,
    node,
    resources: [{ kind: 'absent', path: workDirectory }],
  }));
  // members start together, because each may wait for its peers
  const stages = [
    ...restoring.map((step) => [step]),
    starting,
    reconnecting,
    ...[...rebuilding, ...rolling, ...addOns].map((step) => [step]),
    clearing,
  ].filter(({ length }) => length > 0);
  return {
    refused: health.nodes
      .filter(({ seen }) => seen.files.has(markers.restore))
      .map(({ node }) => problem('repair.restore-unfinished', {}, { host: node.name })),
    warnings,
    steps: stages.flatMap((stage, at) => stage.map((step) => ({ ...step, needs: idsOf(stages[at - 1] ?? []) }))),
    leaves: [...new Set(cases.flatMap(({ fixes }) => fixes.flatMap((fix) => (fix.kind === 'file' && fix.file.leaf) || [])))],
    excused: [
      ...excused,
      ...(only.length === 0 ? [] : site.nodes.map(({ name }) => name).filter((name) => !only.includes(name))),
    ],
  };
}

/** The same site, in which all other nodes count as unreachable. */
function onlyWith(site: Site, patients: readonly Patient[]): Site {
  const nodes = patients.map(({ node }) => node);
  const kept = new Set(nodes);
  return {
    ...site,
    nodes,
    masters: nodes.filter(({ master }) => master),
    workers: nodes.filter(({ master }) => !master),
    away: [...site.away, ...site.nodes.filter((node) => !kept.has(node))],
  };
}

/** The fixes of a node that interrupt nothing. @param isDamaged its etcd member must not start with the data that it has */
function restoreStep(
  repairing: Repairing,
  { patient, fixes }: Case,
  isDamaged: boolean,
  ofImages: readonly StepDraft[],
): StepDraft[] {
  const { node, spec, components } = patient;
  const isOfMember = (fix: Fix): boolean => fix.kind === 'file' && fix.file.path === etcdSettingsPath(spec, layout);
  const own = fixes.filter(
    (fix) =>
      costOf(patient, fix) === undefined && !(isDamaged && isOfMember(fix)) && !(fix.kind === 'file' && fix.file.kind === 'cni'),
  );
  const isStopped = isDamaged && components.get('etcd') === 'no';
  const fixed = fixedOn(repairing, patient, own, 'node');
  const resources = [
    ...(isStopped && fixed.length > 0 ? memberHeldBack(patient) : []),
    ...fixed,
    ...(own.some(({ kind }) => kind === 'images') ? ofImages.flatMap((step) => (step.node === node ? step.resources : [])) : []),
  ];
  return resources.length === 0 ? [] : [{ phase: 'prepare', kind: kinds.repairNode, node, resources }];
}

/** The last step of a run that may call the cluster healthy. @param seconds how long findings that may pass are waited for */
export const healthGate = (
  { first }: Pick<Site, 'first'>,
  after: readonly StepDraft[],
  excused: readonly string[],
  seconds: number,
): StepDraft => ({
  phase: 'verify',
  kind: clusterHealthy,
  node: first,
  needs: idsOf(after),
  risk: 'read-only',
  resources: [healthCheck({ name: 'cluster-healthy', excused }, seconds)],
});
