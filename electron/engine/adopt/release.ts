import { removeRestoreDataScript } from '../../../shared/adopt/scripts.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';
import { concurrently } from '../util/concurrently.ts';
import { snapshotDirectory } from './backup.ts';
import { type CareContext, type CarePlan, mustRun, stepOn } from './care.ts';
import { forgetAdopted } from './store.ts';

/** Plans the removal of all that Barque has left on the hosts. The cluster keeps running, with the certificates that it has now. */
export function planRelease({ workspace, cluster, nodeOf, signal }: CareContext): CarePlan {
  const members = cluster.hosts.filter(({ etcd }) => etcd);
  const dataDirectories = (hosts: typeof members) => hosts.flatMap(({ etcd }) => etcd?.dataDirectory ?? []);
  const kept = dataDirectories(members).map((directory) => `${directory}/barque-before-restore-*`);
  return {
    steps: [
      ...stepOn('remove-leftovers', cluster.hosts, kept, async (host) => {
        const staged = host.certificates.map(({ path }) => `${path}.barque-new`);
        await mustRun(nodeOf(host), 'rm', 300, ['rm', '-rf', snapshotDirectory, ...staged], signal);
        await mustRun(nodeOf(host), 'rm', 300, removeRestoreDataScript(...dataDirectories([host])), signal);
      }),
      { step: 'forget', hosts: [], details: [], run: () => forgetAdopted(workspace) },
    ],
    notices: [],
    warnings: cluster.unreachable.flatMap(({ problems }) => problems),
    // the leases are in this directory
    finish: () =>
      concurrently(cluster.hosts, 16, (host) => mustRun(nodeOf(host), 'rm', 60, ['rm', '-rf', barqueFiles.run], signal)),
  };
}
