import type { Words } from '../model/language.ts';

export type { Words };

/** A kind of step: its texts and usual time, without host and resources. */
export interface StepKind {
  /** Its name in plans and journals. Later versions of Barque read it too, so it must not change. */
  readonly title: string;
  readonly words: Words;
  /**
   * How long it usually takes, in ms: the median over six deployments of three masters and a worker in the lab (all nodes on one
   * machine with two processors, transfers over loopback). On a slower line or disk all steps take longer by a similar factor,
   * which `timeLeft` learns during a run.
   */
  readonly usualMs?: number;
  /**
   * The consequences of skipping it; absent if the cluster would not work without it, data could be lost, or a secret would stay
   * on a host.
   */
  readonly without?: Words;
}

/** The consequences of skipping a test. */
export const notVerified = (en: string, zh: string): Words => ({
  en: `It was not verified that ${en}. The report says so.`,
  zh: `未验证${zh}，报告中会注明。`,
});
