import { type Leaf, leavesOf } from '../../../cluster/certificates/leaves.ts';
import type { Site } from '../../../cluster/site.ts';
import { wasUnhardened } from '../hardening.ts';

/**
 * The certificates of existing masters whose names a changed setting is part of, and those that kubelets signed themselves if the cluster gets
 * hardening. They are made anew, and put in place one node after the other.
 */
export function renamedLeaves(site: Pick<Site, 'spec' | 'nodes' | 'scope' | 'formerly'>): Leaf[] {
  const { scope } = site;
  if (scope.kind !== 'follow') return [];
  const { settings, joining } = scope;
  return leavesOf(site).filter(({ group, identity, on }) => {
    const isRenamed =
      (group === 'apiserver' && settings.has('apiServer.extraSans')) ||
      (group === 'etcd' && settings.has('etcd.extraSans')) ||
      (group === 'kubelet' && wasUnhardened(site));
    return isRenamed && identity.purposes.includes('server') && on !== undefined && !joining.has(on.host);
  });
}
