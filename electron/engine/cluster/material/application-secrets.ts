import { listApplicationSecrets } from '../../../../shared/components/chosen.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import type { Secrets } from '../../ssh/secrets.ts';

/**
 * Reads the secrets of a spec's add-ons, as deferred values by their names.
 * @throws {ProblemError} `secrets.missing`, `add-on.secret-invalid`
 */
export async function readApplicationSecrets(
  { applications }: Pick<ClusterSpec, 'applications'>,
  secrets: Secrets,
): Promise<Record<string, string>> {
  const values: Record<string, string> = {};
  for (const { name, form } of applications.flatMap(listApplicationSecrets)) {
    // a pasted value often ends in a line break
    const value = (await secrets(name)).replace(/[\r\n]+$/, '');
    const isValid =
      form === 'url' ? /^https?:\/\/\S{1,2000}$/.test(value) && URL.canParse(value) : /^\P{C}{1,2000}$/u.test(value);
    if (!isValid) throw new ProblemError(problem('add-on.secret-invalid', { name, form }));
    values[name] = value;
  }
  return values;
}
