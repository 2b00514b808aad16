import {
  dbusIdFile,
  machineIdFile,
  type MachineIdResource,
  reloadMachineIdCommand,
} from '../../../shared/plan/resources/machine-id.ts';
import { oneLine } from '../../../shared/cluster/facts/sections.ts';
import { runMutatingCommand, put } from '../node/verbs.ts';
import { differs, type BatchedHandler } from './kind.ts';
import { observedPath } from './path-state.ts';

/** Replaces a cloned host's duplicate /etc/machine-id, and D-Bus's copy if that is a regular file. */
export const machineId: BatchedHandler<MachineIdResource> = {
  probes: () => ({ files: [machineIdFile], paths: [dbusIdFile] }),
  differences: ({ id }, { observed }) => differs(machineIdFile, oneLine(observed.files.get(machineIdFile)?.toString()), id),
  changes: ({ id }, current) => {
    const paths = observedPath(current, dbusIdFile).type === 'file' ? [dbusIdFile, machineIdFile] : [machineIdFile];
    // written as `secret`, so that no backup copy is kept: a reset must not restore the duplicate id
    return [
      ...paths.map((path) => put(path, 0o444, Buffer.from(`${id}\n`), 'secret')),
      runMutatingCommand(reloadMachineIdCommand),
    ];
  },
};
