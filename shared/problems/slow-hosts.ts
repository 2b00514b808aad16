import type { Language } from '../model/language.ts';
import type { FrontEndMessage } from '../model/front-end-message.ts';

/** The remedy for a problem that a slow host may have caused. */
export const raiseTimeoutsRemedy: Readonly<Record<Language, FrontEndMessage>> = {
  en: {
    cli: 'If the hosts are just slow, increase the timeouts: add --timeout-factor 3',
    ui: 'If the hosts are just slow, select longer timeouts before you resume',
  },
  zh: {
    cli: '如果只是主机较慢，可延长超时时间：加上 --timeout-factor 3',
    ui: '如果只是主机较慢，请先选择更长的超时时间再继续运行',
  },
};

const timeoutCodes = [
  'command.failed',
  'command.not-shown', // a command succeeded, but its result is not visible
  'command.timeout',
  'etcd.member-unchanged',
  'leave.held-up', // a drain timed out
  'manifest.refused',
  'node.no-answer',
  'node.verb-failed',
  'node.workloads-unavailable',
  'proof.failed', // a health check failed
  'resource.not-in-place', // a resource still differs after it was applied
  'service.failed',
  'service.silent', // a unit runs but does not answer
  'service.waits', // a unit waits for its peers
];

/** Whether a problem may be caused by a timeout, either Barque's or that of a program it runs. */
export const mayBeTimeout = ({ code }: { readonly code: string }): boolean => timeoutCodes.includes(code);
