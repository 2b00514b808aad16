import type { Language } from '../../model/language.ts';
import { findProblemCauses } from '../../problems/find-causes.ts';
import { explain, type Problem } from '../../problems/problem.ts';

/** Labels for the three health questions and their answers. */
export const healthLabels = {
  en: {
    works: 'Is the cluster working?',
    redundancy: 'Can it tolerate the loss of any master?',
    reboot: 'Would every host recover after a reboot?',
    answers: { yes: 'yes', no: 'no', unknown: 'unknown' },
    severities: { critical: 'critical', warning: 'warning', unknown: 'unknown', advice: 'advice' },
    verdicts: { healthy: 'healthy', 'at-risk': 'at risk', failing: 'unhealthy', unknown: 'unknown' },
  },
  zh: {
    works: '集群是否工作正常？',
    redundancy: '能否承受任一 master 故障？',
    reboot: '各主机重启后能否恢复？',
    answers: { yes: '是', no: '否', unknown: '未知' },
    severities: { critical: '严重', warning: '警告', unknown: '未知', advice: '建议' },
    verdicts: { healthy: '健康', 'at-risk': '存在风险', failing: '异常', unknown: '未知' },
  },
} as const;

/** A health finding as plain text, for JSON output and documents. `cure` is the released name of its remedies. */
export function findingText(problem: Problem, language: Language): { cause: string; consequence: string; cure: string[] } {
  const { what, found, expected, remedies } = explain(problem, language);
  const [knownCause] = findProblemCauses(problem);
  const causes = [what, found, ...(knownCause ? [knownCause.cause.messages[language](...knownCause.captures).what] : [])];
  // etcd's problems state their consequence in `found`
  const consequence = problem.code.startsWith('etcd.') ? found : expected;
  return {
    cause: causes.map((one) => one.replace(/[.。]$/, '')).join(language === 'zh' ? '；' : '; '),
    consequence,
    cure: [...remedies],
  };
}
