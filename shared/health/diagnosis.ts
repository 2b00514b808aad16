import type { HealthFinding } from '../cluster/health-report.ts';
import type { Resource } from '../plan/resources/resource.ts';
import type { EtcdDamage } from './problems/cluster.ts';
import type { Problem } from '../problems/problem.ts';
import type { TrackedFile } from './tracked.ts';

/** What a repair does about a finding. shared/operations/repair turns these into steps. */
export type Fix =
  /** `isCorrupt`: lost configuration that may be a person's failed edit, so a copy is kept. */
  | {
      readonly kind: 'file';
      readonly file: TrackedFile;
      readonly reason: 'lost' | 'edited' | 'expired';
      readonly isCorrupt?: boolean;
    }
  | { readonly kind: 'start' | 'enable'; readonly unit: string }
  /** For a duplicate manifest of a static pod. */
  | { readonly kind: 'manifest-copy'; readonly path: string; readonly pod: string }
  | { readonly kind: 'host'; readonly resources: readonly Resource[] }
  | { readonly kind: 'etcd-member'; readonly how: EtcdDamage }
  /** `object` is the add-on's Kubernetes object, such as `daemonset/kube-proxy`. */
  | { readonly kind: 'add-on'; readonly object: string }
  /** Deletes a node's kube-proxy pod, because its replacement writes all rules again. */
  | { readonly kind: 'restart-kube-proxy'; readonly pod: string }
  | { readonly kind: 'images'; readonly missing?: MissingImage }
  | { readonly kind: 'hosts-entry' | 'scale-dns' | 'spread-dns' };

export interface MissingImage {
  readonly name: string;
  /** They run now, and could not start again without the image. */
  readonly staticPods: readonly string[];
}

/** A finding, with internal details for repairs and preflight checks. */
export interface Diagnosis extends Omit<HealthFinding, 'repair'> {
  /** The hosts that lack what it `affects`, if that is not the problem's host. */
  readonly hosts?: string[] | undefined;
  readonly fix?: Fix | undefined;
  /** The fix reverts a manual change, so it is applied only on request. */
  readonly revertsManualEdit?: true;
  /** The finding may be transient, for example while a host boots. */
  readonly mayBeTransient?: true;
  /** The host's kubelet would not survive a restart, and a repair does not fix that automatically. */
  readonly blocksRestart?: true;
  /** The host would not survive a reboot either, although the finding's `question` is not `reboot`. */
  readonly blocksReboot?: true;
  /** It is unknown whether the host would survive a reboot. */
  readonly doubtsReboot?: true;
  /** It announces a failure on a date, which no repair prevents. */
  readonly isForecast?: true;
  /** The findings that this one is shown in place of, because a person's work on the node explains them. */
  readonly covers?: readonly Diagnosis[];
}

/** The findings as they were observed, whatever explains them. */
export const uncover = (diagnoses: readonly Diagnosis[]): Diagnosis[] => diagnoses.flatMap((one) => one.covers ?? one);

type Details = Omit<Diagnosis, 'question' | 'severity' | 'problem'>;

/** A finding's `question` is its category: whether the cluster `works` now, its `redundancy`, a `reboot`, or `upkeep`. */
const diagnosis =
  (severity: Diagnosis['severity']) =>
  (question: Diagnosis['question'], problem: Problem, details: Details = {}): Diagnosis => ({
    question,
    severity,
    problem,
    ...details,
  });

export const critical = diagnosis('critical');
export const warning = diagnosis('warning');
export const unknown = diagnosis('unknown');
export const advice = diagnosis('advice');

export const when = <T>(condition: boolean, value: () => T): T[] => (condition ? [value()] : []);

/** @param affects what is lacking while the finding lasts */
export function toHealthFinding(diagnosed: Diagnosis, affects: HealthFinding['affects']): HealthFinding {
  const { question, severity, problem, path, fix, revertsManualEdit: isEdit } = diagnosed;
  const listed = [problem.host, diagnosed.hosts, problem.params['hosts'], problem.params['holders'], path?.from, path?.to].flat();
  const hosts = [...new Set(listed.filter((one) => typeof one === 'string'))];
  return {
    question,
    severity,
    ...(fix && { repair: isEdit ? 'discard-edits' : 'automatic' }),
    ...(affects && { affects }),
    ...(hosts.length > 0 && { hosts }),
    ...(path && { path }),
    problem,
  };
}
