import type { Language } from '../../../shared/model/language.ts';
import { reduce } from '../../../shared/operations/run/reduce.ts';
import { elapsed, stepOf } from '../../../shared/operations/run/selectors.ts';
import { initialRunState } from '../../../shared/operations/run/state.ts';
import { stepLabel } from '../../../shared/operations/step-kinds.ts';
import { describeWaiting } from '../../../shared/operations/run/waiting.ts';
import { shortenEtcdLog } from '../etcd-log.ts';
import { type Progress, formatElapsed } from './progress.ts';

const messages = {
  en: {
    satisfied: 'nothing to do',
    changed: 'done',
    skipped: 'SKIPPED',
    failed: 'FAILED',
    cancelled: 'cancelled',
    waiting: 'waiting: ',
  },
  zh: { satisfied: '无需更改', changed: '完成', skipped: '已跳过', failed: '失败', cancelled: '已取消', waiting: '等待中：' },
} as const;

/** Prints a line when a step begins to wait and when it ends: for pipes, logs and simple terminals. */
export function lineProgress(write: (text: string) => void, language: Language): Progress {
  const msg = messages[language];
  let state = initialRunState;
  const printLine = (at: number, host: string, text: string) =>
    write(`${formatElapsed(elapsed(state, at)).padStart(8)}  ${host.padEnd(12)} ${text}\n`);
  return {
    note: (text) => write(`${text}\n`),
    event: (event) => {
      state = reduce(state, event);
      if (event.type !== 'step-finished' && event.type !== 'step-waiting') return;
      const step = stepOf(state, event.step);
      if (!step) return;
      const title = stepLabel(step.title, language);
      if (event.type === 'step-waiting')
        printLine(event.at, step.host, `${title}, ${msg.waiting}${shortenEtcdLog(describeWaiting(event.what, language))}`);
      else if (event.outcome !== 'satisfied')
        printLine(event.at, step.host, `${title}: ${msg[event.outcome]} (${formatElapsed(elapsed(step, event.at))})`);
    },
    end: () => undefined,
  };
}
