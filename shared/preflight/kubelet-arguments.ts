import { problem } from '../problems/problem.ts';
import { type HostCheck, warning } from './check.ts';

/** Arguments that the kubelet will get besides Barque's: those of an earlier version may be unknown today, and it does not start then. */
export const kubeletArguments: HostCheck = {
  id: 'kubelet-arguments',
  name: { en: 'Arguments of the kubelet', zh: 'kubelet 参数' },
  run: ({ nodes }) =>
    nodes.flatMap(({ name: host, identity, facts: { kubeletArguments: found } }) =>
      identity === undefined && found !== undefined ? [warning(problem('check.kubelet-arguments', { found }, { host }))] : [],
    ),
};
