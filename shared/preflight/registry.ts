import type { RegistryAnswer } from '../model/facts.ts';
import { problem } from '../problems/problem.ts';
import { registryHost } from '../components/registry/external/definition.ts';
import { blocker, type Check, refusal, warning } from './check.ts';

/**
 * The severity of each failed registry test; `served` is success. A configured registry is expected to work, so most failures
 * block. The operator can accept a `blocker`, since nodes get their images from the bundle, but not a `refusal`.
 */
const severity: Readonly<Record<Exclude<RegistryAnswer['outcome'], 'served'>, typeof blocker | typeof refusal | typeof warning>> =
  {
    unreachable: blocker,
    untrusted: blocker,
    // the credentials were rejected
    login: blocker,
    // the project does not exist
    project: blocker,
    // the account may not push
    denied: warning,
    // the pulled image differs from the pushed one
    corrupt: blocker,
    // the registry was not tested
    'not-asked': warning,
    // without the password, configuration files of the nodes cannot be written
    'no-secret': refusal,
  };

/** Every node can push to the external registry and pull the same image back. */
export const registry: Check = {
  id: 'registry',
  name: { en: 'Image registry', zh: '镜像仓库' },
  appliesTo: ({ spec }) => spec.registry?.kind === 'external',
  run: ({ spec, nodes, scope }) => {
    const { registry: settings } = spec;
    if (settings?.kind !== 'external') return [];
    // a registry outage must not block joining a worker to an existing cluster, or verifying it
    const isUnchanged = scope.kind === 'reconcile' && !scope.settings.has('registry');
    return nodes.flatMap(({ name: host, facts }) => {
      const { outcome, detail } = facts.registry ?? { outcome: 'served', detail: '' };
      if (outcome === 'served') return [];
      const params = { outcome, registry: registryHost(settings), project: settings.project };
      const evidence = detail === '' ? undefined : [detail];
      const toFinding = isUnchanged && outcome !== 'no-secret' ? warning : severity[outcome];
      return [toFinding(problem('check.registry', params, { host, evidence }))];
    });
  },
};
