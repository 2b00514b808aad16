import { settingsRevision } from '../../shared/spec/draft/settings-revision.ts';
import { acceptedIn } from './accepted.ts';
import type { ClusterState } from './cluster.ts';
import { specFrom } from './use-spec.ts';

/**
 * Whether the settings, the accepted blockers or the bundle differ from those of the latest run, so that resuming would repeat
 * what the operator has corrected. False while the bundle is not open.
 */
export function wasChanged({ draft, bundle, summary: { run } }: Pick<ClusterState, 'draft' | 'bundle' | 'summary'>): boolean {
  if (run?.ordered === undefined || bundle.state !== 'open') return false;
  const { settings, manifest } = run.ordered;
  if (manifest !== bundle.digest) return true;
  const draftSpec = specFrom(draft);
  return 'problems' in draftSpec || settingsRevision(draftSpec.spec, acceptedIn({ draft, bundle })) !== settings;
}
