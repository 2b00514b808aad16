import type { RegistryAnswer } from '../model/facts.ts';
import { problem } from '../problems/problem.ts';
import { authority } from '../components/registry/external/definition.ts';
import { blocker, type Check, refusal, warning } from './check.ts';

/** Only a warning: the bundle brings the images that nodes run. But somebody who configures a registry wants it to work. */
const severity: Readonly<Record<Exclude<RegistryAnswer['outcome'], 'served'>, typeof blocker | typeof refusal | typeof warning>> =
  {
    unreachable: blocker,
    untrusted: blocker,
    login: blocker,
    project: blocker,
    denied: warning,
    corrupt: blocker,
    'not-asked': warning,
    // without the password, configuration files of the nodes cannot be written
    'no-secret': refusal,
  };

/** Every node can push to the customer's registry and pull the same image back. */
export const registry: Check = {
  id: 'registry',
  name: { en: 'Image registry', zh: '镜像仓库' },
  appliesTo: ({ spec }) => spec.registry?.kind === 'external',
  run: ({ spec, nodes, scope }) => {
    const { registry: wanted } = spec;
    if (wanted?.kind !== 'external') return [];
    // a cluster must not wait for its customer's registry to join a worker, or to be verified
    const isStanding = scope.kind === 'follow' && !scope.settings.has('registry');
    return nodes.flatMap(({ name: host, facts }) => {
      const { outcome, detail } = facts.registry ?? { outcome: 'served', detail: '' };
      if (outcome === 'served') return [];
      const params = { outcome, registry: authority(wanted), project: wanted.project };
      const evidence = detail === '' ? undefined : [detail];
      const say = isStanding && outcome !== 'no-secret' ? warning : severity[outcome];
      return [say(problem('check.registry', params, { host, evidence }))];
    });
  },
};
