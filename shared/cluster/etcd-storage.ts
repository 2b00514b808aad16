// Where an etcd member keeps its data. A restore, a move and a rebuild replace `member` in the recorded data directory, and
// nothing else; the site may have moved the data by hand, or put the write-ahead log on another disk.
import { findEtcdContainer, parseStaticPod, withoutSlash } from '../model/text/static-pod.ts';
import { parseVariable } from '../model/text/unit.ts';
import { type Problem, problem } from '../problems/problem.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import type { SiteNode } from './site.ts';

/** Whether a member can start from this manifest or environment file. If not, it counts as missing: a repair replaces it. */
export const areUsableSettings = ({ etcd }: ClusterSpec, settings: string): boolean =>
  etcd.topology === 'stacked' ? parseStaticPod(settings).length > 0 : settings !== '';

/** Whether a text may name a directory for the write-ahead log, as a flag or as a variable. */
export const mentionsWalDirectory = (text = ''): boolean => /wal[-_]dir/i.test(text);

/** Whether the spec gives stacked members a separate directory for their write-ahead log. */
export const mergesWalDirectory = ({ etcd, merge }: ClusterSpec): boolean =>
  etcd.topology === 'stacked' && mentionsWalDirectory(JSON.stringify(merge.kubeadm.cluster['etcd']));

/** A member's directories on its host; undefined if its settings do not name one. */
interface Directories {
  readonly data: string | undefined;
  readonly wal: string | undefined;
}

function parseDirectories({ etcd }: ClusterSpec, settings: string): Directories {
  const normalize = (path: string | undefined): string | undefined => (path ? withoutSlash(path) : undefined);
  if (etcd.topology === 'external')
    return { data: normalize(parseVariable(settings, 'ETCD_DATA_DIR')), wal: normalize(parseVariable(settings, 'ETCD_WAL_DIR')) };
  const container = findEtcdContainer(settings);
  const [data, wal] = ['data-dir', 'wal-dir'].map((flag) => normalize(container?.flags.get(flag)));
  // simulated hosts have no volumes
  if (!container?.mounts.length) return { data, wal };
  return { data: data && container.hostPath(data), wal: wal && (container.hostPath(wal) ?? wal) };
}

/** Whether a member with these settings still uses the data directory in the spec. */
export const usesRecordedDirectory = (spec: ClusterSpec, { storage }: Pick<SiteNode, 'storage'>, settings = ''): boolean =>
  !areUsableSettings(spec, settings) || parseDirectories(spec, settings).data === storage.etcd;

/**
 * Refuses to replace the data of a member whose settings name other directories. It would start from its old data as if that were
 * the new, or panic on the old log. Settings that cannot be read refuse nothing.
 */
export function checkEtcdStorage(
  spec: ClusterSpec,
  { name: host, storage }: Pick<SiteNode, 'name' | 'storage'>,
  { path, text }: { readonly path: string; readonly text: string },
): Problem[] {
  const { data, wal } = parseDirectories(spec, text);
  const directories = [
    { setting: 'data-dir', found: data, expected: storage.etcd, source: 'host' },
    {
      setting: 'wal-dir',
      found: wal,
      expected: `${storage.etcd}/member/wal`,
      source: mergesWalDirectory(spec) ? 'merge' : 'host',
    },
  ] as const;
  return directories.flatMap(({ setting, found, expected, source }) =>
    found === undefined || found === expected
      ? []
      : [problem('restore.data-elsewhere', { path, setting, found, expected, topology: spec.etcd.topology, source }, { host })],
  );
}
