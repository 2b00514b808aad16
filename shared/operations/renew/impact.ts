import { controlPlaneRestarts, everythingKept, type Impact, type PlanFacts, podsKeepRunning, sentences } from '../impact.ts';

/**
 * What a certificate renewal keeps and interrupts. It needs no plan, because the dialog shows it before any host is contacted.
 * @param updatedMasters the number of masters that get certificates
 */
export const renewalImpact = (
  cluster: Pick<PlanFacts, 'masters' | 'etcdHosts' | 'isAllAtOnce'>,
  updatedMasters: number,
): Impact => ({
  kept: sentences(everythingKept, {
    en: 'The CAs do not change, so existing kubeconfigs work until they expire.',
    zh: 'CA 保持不变，现有的 kubeconfig 在到期前仍然有效。',
  }),
  interrupted: sentences(updatedMasters > 0 && controlPlaneRestarts(cluster), podsKeepRunning),
  // measured by `npm run bench -- operations`
  seconds: Math.max(30, 20 * updatedMasters),
});
