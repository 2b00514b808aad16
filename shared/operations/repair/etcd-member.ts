import { controlPlanePods } from '../../cluster/control-plane-versions.ts';
import { initialCluster } from '../../cluster/health/etcd-members.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { etcdSettingsOn } from '../../health/control-plane.ts';
import { markers } from '../../health/inspection.ts';
import { etcdSettingsPath } from '../../health/tracked.ts';
import { layout } from '../../model/layout.ts';
import type { EtcdMemberResource } from '../../plan/resources/etcd-member.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { EtcdDamage } from '../../health/problems/cluster.ts';
import { memberName } from '../../templates/etcd.ts';
import { etcdClientPkiOf, etcdLearnerServes, etcdService } from '../planner/etcd.ts';
import { healthCheck, staticPods } from '../planner/restart.ts';
import type { StepDraft } from '../planner/step.ts';
import { keptData } from '../restore/new-member.ts';
import { apiServerEnded, type Patient, reconnected, type Repairing, restarted } from './node.ts';
import * as kinds from './steps.ts';

/** The same settings of a member, as an environment file or a manifest, for joining these members. Edits in them stay. */
export const joining = (settings: string, members: string): string =>
  settings
    .replace(/^(ETCD_INITIAL_CLUSTER_STATE=|\s*- ["']?--initial-cluster-state=).*\n/gm, '')
    .replace(/^ETCD_INITIAL_CLUSTER=.*$/m, () => `ETCD_INITIAL_CLUSTER=${members}\nETCD_INITIAL_CLUSTER_STATE=existing`)
    .replace(
      /^( *- )["']?--initial-cluster=.*$/m,
      (_, item: string) => `${item}--initial-cluster=${members}\n${item}--initial-cluster-state=existing`,
    );

/** Keeps the kubelet from starting a stacked member. Without its data it would found another cluster. */
export const memberHeldBack = ({ spec }: Patient): Resource[] =>
  spec.etcd.topology === 'stacked' ? [{ kind: 'moved', from: etcdSettingsPath(spec, layout), to: markers.repair }] : [];

/** The member's settings for its new start; undefined if they are lost, and only the bundle has them. */
function settingsOf({ site, source }: Repairing, patient: Patient): readonly Resource[] | undefined {
  const path = etcdSettingsPath(site.spec, layout);
  const members = initialCluster(site.masters.map(memberName));
  const present = etcdSettingsOn(patient);
  const mode = patient.seen.files.get(path)?.mode ?? 0o600;
  const resources =
    present === undefined
      ? source(patient, { path, kind: 'config', required: true })
      : [{ kind: 'file', path, mode, content: present } as const];
  return resources?.map((one) =>
    one.kind === 'file' && one.path === path && typeof one.content === 'string'
      ? { ...one, content: joining(one.content, members) }
      : one,
  );
}

/**
 * Rebuilds one member from the others: it stops, its data is moved aside, and it joins again as a learner under a new id. Each change of the
 * member list is decided from etcd's present state, and waits rather than risk the quorum. Undefined if the member's settings cannot be had.
 * @param donor a master whose member works
 */
export function rebuiltMember(repairing: Repairing, patient: Patient, how: EtcdDamage, donor: SiteNode): StepDraft[] | undefined {
  const { site, ordered } = repairing;
  const { node, spec, components } = patient;
  const [pki, member] = [etcdClientPkiOf(spec, layout), memberName(node)];
  const change = (wanted: EtcdMemberResource['wanted'], timeoutSeconds: number): Resource => ({
    kind: 'etcd-member',
    member,
    wanted,
    pki,
    timeoutSeconds,
  });
  const [here, there] = [
    { phase: 'etcd', node },
    { phase: 'etcd', node: donor, of: node },
  ] as const;
  const notFounding: Resource = { kind: 'absent', path: layout.etcdFounding };
  const promoted: StepDraft = { ...there, kind: kinds.promoteMember, resources: [change('voter', 3600)] };
  const path = etcdSettingsPath(spec, layout);
  // their caches have another cluster's objects
  const outdated =
    how === 'diverged'
      ? [
          staticPods(
            node,
            controlPlanePods.map((component) => ({ component, watch: [path] })),
          ),
        ]
      : [];
  const used: StepDraft = {
    ...{ ...here, kind: kinds.reconnectMember },
    resources: [notFounding, { kind: 'absent', path: markers.repair }, ...reconnected(repairing, node), ...outdated],
  };
  if (how === 'learner') return [promoted, used];
  const settings = settingsOf(repairing, patient);
  if (settings === undefined) return undefined;
  const isExternal = spec.etcd.topology === 'external';
  const stopping: Resource[] = isExternal
    ? [{ kind: 'stopped', unit: layout.etcdUnit }]
    : // an interrupted rebuild may have left an earlier manifest aside
      [
        ...memberHeldBack(patient),
        { kind: 'absent', path },
        healthCheck({ name: 'ended', node: node.hostname, components: ['etcd'] }, 180),
      ];
  const starting: Resource[] = isExternal
    ? [
        { kind: 'file', path: layout.etcdFounding, mode: 0o600, content: `${site.cluster}\n` },
        { ...etcdService(site, node), serves: etcdLearnerServes(site, node) },
      ]
    : [
        ...restarted(repairing, layout.kubeletUnit, 'learner'),
        ...apiServerEnded(repairing, node, 'learner-api'),
        staticPods(node, [{ component: 'etcd', watch: [path] }]),
      ];
  return [
    {
      ...{ ...here, kind: kinds.retireMember },
      resources: [
        healthCheck({ name: 'etcd-takes-member', asked: donor.name, member, pki }, 120),
        ...(components.get('etcd') === 'yes' ? [healthCheck({ name: 'follows', pki }, 60)] : []),
        ...stopping,
        { kind: 'moved', from: `${node.storage.etcd}/member`, to: keptData(node, ordered) },
      ],
    },
    { ...there, kind: kinds.replaceMember, resources: [change('unstarted', 120)] },
    {
      ...here,
      kind: kinds.startMember,
      resources: [{ kind: 'directory', path: node.storage.etcd, mode: 0o700 }, ...settings, ...starting],
    },
    promoted,
    used,
  ];
}
