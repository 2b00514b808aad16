import { problem } from '../problems/problem.ts';
import { type HostCheck, warning } from './check.ts';
import { layout } from '../model/layout.ts';

/** A security agent's policy is set on its server and cannot be read from a host, so this is only a warning. */
export const securityAgents: HostCheck = {
  id: 'security-agents',
  name: { en: 'Security agents', zh: '主机安全软件' },
  run: ({ nodes }) =>
    nodes.flatMap(({ name: host, storage, facts: { securityAgents: agents = [] } }) => {
      const directories = [
        layout.bin,
        layout.cniBin,
        layout.run,
        layout.state,
        storage.containerd,
        storage.kubelet,
        storage.etcd,
      ];
      return agents.length > 0 ? [warning(problem('check.security-agent', { agents, directories }, { host }))] : [];
    }),
};
