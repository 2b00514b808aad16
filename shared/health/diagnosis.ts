import type { HealthFinding } from '../cluster/health-report.ts';
import type { Resource } from '../plan/resources/resource.ts';
import type { EtcdDamage } from './problems/cluster.ts';
import type { Problem } from '../problems/problem.ts';
import type { TrackedFile } from './tracked.ts';

/** What a repair does about a finding. shared/operations/repair turns these into steps. */
export type Fix =
  | { readonly kind: 'file'; readonly file: TrackedFile; readonly why: 'lost' | 'edited' | 'expired' }
  | { readonly kind: 'start' | 'enable'; readonly unit: string }
  /** A second manifest of a static pod. */
  | { readonly kind: 'manifest-copy'; readonly path: string; readonly pod: string }
  | { readonly kind: 'host'; readonly resources: readonly Resource[] }
  | { readonly kind: 'etcd-member'; readonly how: EtcdDamage }
  /** `object` is such as `daemonset/kube-proxy`. */
  | { readonly kind: 'add-on'; readonly object: string }
  | { readonly kind: 'hosts-entry' | 'images' | 'scale-dns' | 'spread-dns' };

/** A finding, with what only Barque itself needs of it. */
export interface Diagnosis extends Omit<HealthFinding, 'repair'> {
  readonly fix?: Fix | undefined;
  /** The fix undoes what a person did, so it is made only on request. */
  readonly isEdit?: true;
  /** It may end by itself, as it does while a host boots. */
  readonly mayPass?: true;
  /** The host's kubelet would not survive a restart, and a repair does not change that by itself. */
  readonly blocksRestart?: true;
  /** The host would not come back from a reboot either, although the finding answers another question. */
  readonly outlastsReboot?: true;
}

type More = Omit<Diagnosis, 'question' | 'severity' | 'problem'>;

const diagnosis =
  (severity: Diagnosis['severity']) =>
  (question: Diagnosis['question'], problem: Problem, more: More = {}): Diagnosis => ({ question, severity, problem, ...more });

export const critical = diagnosis('critical');
export const warning = diagnosis('warning');
export const unknown = diagnosis('unknown');
export const advice = diagnosis('advice');

export const when = <T>(holds: boolean, value: () => T): T[] => (holds ? [value()] : []);

export const findingOf = ({ question, severity, problem, fix, isEdit }: Diagnosis): HealthFinding => ({
  question,
  severity,
  ...(fix && { repair: isEdit ? 'discard-edits' : 'automatic' }),
  problem,
});
