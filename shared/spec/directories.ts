import type { ClusterSpec, NodeSpec, Storage } from './cluster-spec.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { resolveStorage } from './resolve.ts';

/**
 * Directories that the system empties at every boot, or after some days (Filesystem Hierarchy Standard; systemd's tmpfiles.d).
 */
const volatileDirectories = ['/dev', '/proc', '/run', '/sys', '/tmp', '/var/run', '/var/tmp'];
const systemDirectories = ['/bin', '/boot', '/etc', '/lib', '/lib64', '/sbin', '/usr'];

const isWithin = (directory: string, parent: string): boolean => directory === parent || directory.startsWith(`${parent}/`);
const isWithinAny = (directory: string, parents: readonly string[]): boolean =>
  parents.some((parent) => isWithin(directory, parent));

/** A field of the spec, such as `storage.etcd`, and the directory that it names. */
type DirectorySetting = readonly [path: string, directory: string];

/** Checks the data directories of a spec: none may be volatile, belong to the operating system, or be nested in another one. */
export function checkDataDirectories(spec: ClusterSpec): Problem[] {
  const nodeSections = spec.nodes.flatMap((node, i) =>
    node.storage ? [[`nodes[${i}].storage`, node.storage, node] as const] : [],
  );
  const sections: readonly (readonly [string, Storage, NodeSpec?])[] = [['storage', spec.storage], ...nodeSections];
  return sections.flatMap(([section, storage, node]) => {
    const configured = Object.entries(storage).flatMap(([key, directory]): DirectorySetting[] =>
      directory === undefined ? [] : [[`${section}.${key}`, directory]],
    );
    return [...configured.flatMap(checkLocation), ...checkNesting(configured, Object.values(resolveStorage(spec, node)))];
  });
}

function checkLocation([path, directory]: DirectorySetting): Problem[] {
  const reason = isWithinAny(directory, volatileDirectories)
    ? 'volatile'
    : isWithinAny(directory, systemDirectories)
      ? 'system'
      : undefined;
  return reason === undefined ? [] : [problem('spec.directory-unfit', { path, directory, why: reason })];
}

/** Reports the configured directories that equal, contain or are inside another data directory of the node. */
function checkNesting(configured: readonly DirectorySetting[], all: readonly string[]): Problem[] {
  const countOverlaps = (directory: string) =>
    all.filter((other) => isWithin(directory, other) || isWithin(other, directory)).length;
  return configured
    .filter(([path, directory]) => !path.endsWith('.root') && all.includes(directory) && countOverlaps(directory) > 1)
    .map(([path, directory]) => problem('spec.directory-unfit', { path, directory, why: 'shared' }));
}
