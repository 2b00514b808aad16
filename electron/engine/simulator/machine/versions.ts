import { extractVersion } from '../../../../shared/catalog/upgrade-path.ts';
import { layout } from '../../../../shared/model/layout.ts';
import type { Machine } from './machine.ts';

/** Reads the version of a simulated binary, which is a shell script that names its version in a comment. */
const readProgramVersion = ({ files }: Machine, program: string): string | undefined =>
  extractVersion(/^# \S+ (\S+)/m.exec(files.text(`${layout.bin}/${program}`) ?? '')?.[1] ?? '');

/** The version of the installed kubelet binary; undefined until the unit has been started with that binary. */
export function kubeletVersion(machine: Machine): string | undefined {
  const [unit, program] = [machine.unit(layout.kubeletUnit), machine.files.at(`${layout.bin}/kubelet`)];
  // `since` is when the unit started, and when the file was written
  return unit && program && unit.since >= program.since ? readProgramVersion(machine, 'kubelet') : undefined;
}

/** The etcd version on a master, from its image tag or its binary. Manifests saved by an earlier release have no image. */
export const etcdVersion = (machine: Machine): string =>
  extractVersion(/\/etcd:(\S+)/.exec(machine.files.text(`${layout.staticPods}/etcd.yaml`) ?? '')?.[1] ?? '') ??
  readProgramVersion(machine, 'etcd') ??
  '3.6.5';
