import { etcdClientPki, etcdServerFiles } from '../etcd.ts';
import type { ClusterSpec } from '../../../spec/cluster-spec.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import type { SiteNode } from '../../../cluster/site.ts';
import { snapshotTimeoutSeconds } from '../../../cluster/backups/backup.ts';
import { healthCheck } from '../restart.ts';

/** The temporary directory for the test restore of a snapshot. */
export const testRestoreDirectory = (snapshot: string): string => snapshot.replace(/(\.db)?$/, '.aside');

/** A command prefix for the lowest CPU priority and a timeout. */
export const lowPriorityPrefix = (seconds: number): string[] => ['timeout', String(seconds), 'nice', '-n', '19'];

/**
 * Restores a snapshot into a temporary directory, and serves it from a temporary etcd member to verify which cluster it belongs
 * to. The member listens on loopback and accepts only this cluster's clients.
 * @param kubeSystem the expected uid of the kube-system namespace
 */
export const testRestore = (
  spec: ClusterSpec,
  node: SiteNode,
  snapshot: string,
  kubeSystem: string | undefined,
  size: number,
): Resource[] => {
  const seconds = snapshotTimeoutSeconds(size, 600);
  const pki = etcdClientPki(spec, node.layout);
  const { ca } = pki;
  const server = etcdServerFiles(spec, node.layout);
  const dataDirectory = testRestoreDirectory(snapshot);
  return [
    {
      kind: 'command',
      unit: 'restore-aside',
      argv: [
        ...['sh', '-c', 'rm -rf "$0" "$0.part" && "$@" && mv "$0.part" "$0"', dataDirectory, ...lowPriorityPrefix(seconds)],
        ...[node.layout.etcdutl, 'snapshot', 'restore', snapshot, `--data-dir=${dataDirectory}.part`],
      ],
      // the command is skipped if this succeeds
      done: ['test', '-d', dataDirectory],
      timeoutSeconds: seconds,
      undo: 'none-needed',
    },
    // starts the temporary member with these flags, and reads the uid from it
    healthCheck(
      {
        name: 'snapshot-restorable',
        pki,
        seconds,
        ...(spec.etcd.topology === 'stacked' && { pod: `etcd-${node.hostname}` }),
        options: [
          `--data-dir=${dataDirectory}`,
          ...['--listen-client-urls=https://127.0.0.1:22379', '--advertise-client-urls=https://127.0.0.1:22379'],
          ...['--listen-peer-urls=https://127.0.0.1:22380', '--client-cert-auth', '--peer-client-cert-auth'],
          ...[`--trusted-ca-file=${ca}`, `--cert-file=${server.certificate}`, `--key-file=${server.key}`],
          ...[`--peer-trusted-ca-file=${ca}`, `--peer-cert-file=${server.certificate}`, `--peer-key-file=${server.key}`],
        ],
        ...(kubeSystem !== undefined && { kubeSystem }),
      },
      snapshotTimeoutSeconds(size, 120),
    ),
  ];
};
