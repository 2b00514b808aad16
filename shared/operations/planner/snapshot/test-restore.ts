import { etcdClientPkiOf, etcdServerFilesOf } from '../etcd.ts';
import type { ClusterSpec } from '../../../spec/cluster-spec.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import type { SiteNode } from '../../../cluster/site.ts';
import { secondsFor } from '../../../cluster/backups/backup.ts';

/** The temporary directory for the test restore of a snapshot. */
export const testRestoreDirectory = (snapshot: string): string => snapshot.replace(/(\.db)?$/, '.aside');

/** With the lowest priority, and with a time limit. */
export const quietly = (seconds: number): string[] => ['timeout', String(seconds), 'nice', '-n', '19'];

/**
 * Restores a snapshot beside the cluster and has a member of its own serve it, on loopback and to this cluster's clients alone, until it was
 * seen whose data it is.
 * @param kubeSystem the uid that the namespace kube-system must have in it
 */
export const testRestore = (
  spec: ClusterSpec,
  node: SiteNode,
  snapshot: string,
  kubeSystem: string | undefined,
  size: number,
): Resource[] => {
  const seconds = secondsFor(size, 600);
  const pki = etcdClientPkiOf(spec, node.layout);
  const { ca } = pki;
  const server = etcdServerFilesOf(spec, node.layout);
  const aside = testRestoreDirectory(snapshot);
  return [
    {
      kind: 'command',
      unit: 'restore-aside',
      argv: [
        ...['sh', '-c', 'rm -rf "$0" "$0.part" && "$@" && mv "$0.part" "$0"', aside, ...quietly(seconds)],
        ...[node.layout.etcdutl, 'snapshot', 'restore', snapshot, `--data-dir=${aside}.part`],
      ],
      done: ['test', '-d', aside],
      timeoutSeconds: seconds,
      undo: 'none-needed',
    },
    {
      kind: 'proof',
      proof: {
        name: 'snapshot-serves',
        pki,
        seconds,
        ...(spec.etcd.topology === 'stacked' && { pod: `etcd-${node.hostname}` }),
        options: [
          `--data-dir=${aside}`,
          ...['--listen-client-urls=https://127.0.0.1:22379', '--advertise-client-urls=https://127.0.0.1:22379'],
          ...['--listen-peer-urls=https://127.0.0.1:22380', '--client-cert-auth', '--peer-client-cert-auth'],
          ...[`--trusted-ca-file=${ca}`, `--cert-file=${server.certificate}`, `--key-file=${server.key}`],
          ...[`--peer-trusted-ca-file=${ca}`, `--peer-cert-file=${server.certificate}`, `--peer-key-file=${server.key}`],
        ],
        ...(kubeSystem !== undefined && { kubeSystem }),
      },
      timeoutSeconds: secondsFor(size, 120),
    },
  ];
};
