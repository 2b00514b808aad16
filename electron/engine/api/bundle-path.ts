import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { findBundle } from '../use-cases/run-requests.ts';
import type { Workspace } from '../workspace/workspace.ts';

/** The path of the bundle that the UI uses for a cluster. @throws {ProblemError} `engine.no-package` if none was chosen */
export async function requireBundlePath(workspace: Workspace): Promise<string> {
  const bundle = await findBundle(workspace);
  if (bundle === undefined) throw new ProblemError(problem('engine.no-package', {}));
  return bundle;
}
