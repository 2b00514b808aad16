import { settingsRevision } from '../../shared/spec/draft/settings-revision.ts';
import { acceptedIn } from './accepted.ts';
import type { ClusterState } from './cluster.ts';
import { specFrom } from './use-spec.ts';

/**
 * Whether the settings, the accepted blockers or the package are no longer those of the latest run. Then trying again would repeat what
 * the operator has corrected. False while the package is not open.
 */
export function wasChanged({ draft, bundle, summary: { run } }: Pick<ClusterState, 'draft' | 'bundle' | 'summary'>): boolean {
  if (run?.ordered === undefined || bundle.state !== 'open') return false;
  const { settings, manifest } = run.ordered;
  if (manifest !== bundle.digest) return true;
  const drafted = specFrom(draft);
  return 'problems' in drafted || settingsRevision(drafted.spec, acceptedIn({ draft, bundle })) !== settings;
}
