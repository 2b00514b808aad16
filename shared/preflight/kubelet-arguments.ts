import { problem } from '../problems/problem.ts';
import { type HostCheck, warning } from './check.ts';

/**
 * Warns of KUBELET_EXTRA_ARGS on a new host: the kubelet does not start with flags that were removed since an earlier
 * installation.
 */
export const kubeletArguments: HostCheck = {
  id: 'kubelet-arguments',
  name: { en: 'Extra kubelet arguments', zh: 'kubelet 参数' },
  run: ({ nodes }) =>
    // only existing nodes have a recorded identity
    nodes.flatMap(({ name: host, identity, facts: { kubeletArguments: found } }) =>
      identity === undefined && found !== undefined ? [warning(problem('check.kubelet-arguments', { found }, { host }))] : [],
    ),
};
