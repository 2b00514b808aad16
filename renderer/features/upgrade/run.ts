import type { Language } from '../../../shared/model/language.ts';
import type { RunState } from '../../../shared/operations/run/state.ts';
import { upgradeControlPlane, upgradeEtcd } from '../../../shared/operations/upgrade/steps.ts';
import type { RunExtension } from '../operations/extensions.ts';
import { upgradePageMessages } from './words.ts';

/** Extends the run page of an upgrade: which master is being upgraded to which version, and the versions that were reached. */
export const upgradeRun: RunExtension = { measurements: versionLines };

function versionLines({ steps }: RunState, language: Language): string[] {
  const messages = upgradePageMessages[language];
  return Object.entries({ Kubernetes: upgradeControlPlane, etcd: upgradeEtcd }).flatMap(([part, { title }]) => {
    // the id of such a step ends with `@version`
    const updates = [...steps]
      .filter((step) => step.title === title)
      .map(({ id, host, status }) => ({ host, status, version: id.slice(id.lastIndexOf('@') + 1) }));
    const last = updates.at(-1);
    const next = updates.find(({ status }) => status !== 'changed' && status !== 'satisfied');
    if (last === undefined) return [];
    if (next === undefined) return [messages.reached(part, last.version)];
    return [messages.progress(part, last.version, next.status === 'running', next.host, next.version)];
  });
}
