import type { LocalizedText } from '../model/language.ts';

export type { LocalizedText };

/** A kind of step: its labels and typical duration, independent of host and resources. */
export interface StepKind {
  /** The kind's id, as stored in plans and journals. Later versions of Barque read it too, so it must not change. */
  readonly title: string;
  readonly label: LocalizedText;
  /** The heading of its column in the progress matrix of a rolling update. */
  readonly heading?: LocalizedText;
  /** It changes one host after the other. A run with such a step is shown by its steps, instead of its phases. */
  readonly isRolling?: true;
  /**
   * The typical duration in ms: the median of six lab deployments of three masters and a worker (all nodes on one machine with
   * two CPUs, transfers over loopback). A slower network or disk slows all steps by a similar factor, which `estimateTimeLeft`
   * estimates during a run.
   */
  readonly typicalMs?: number;
  /**
   * The consequences of skipping the step. Absent if it cannot be skipped: the cluster would not work, data could be lost, or a
   * secret would stay on a host.
   */
  readonly skipWarning?: LocalizedText;
}

/** Builds the `skipWarning` of a verification step. */
export const notVerified = (en: string, zh: string): LocalizedText => ({
  en: `Not verified: ${en}. This is noted in the report.`,
  zh: `未验证${zh}，报告中会注明。`,
});
