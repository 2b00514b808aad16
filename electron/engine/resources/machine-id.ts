import { dbusIdFile, machineIdFile, type MachineIdResource, readIdAgain } from '../../../shared/plan/resources/machine-id.ts';
import { oneLine } from '../../../shared/cluster/facts/sections.ts';
import { change, put } from '../node/verbs.ts';
import { differs, type QuickKind } from './kind.ts';
import { stateOf } from './path-state.ts';

export const machineId: QuickKind<MachineIdResource> = {
  wants: () => ({ files: [machineIdFile], paths: [dbusIdFile] }),
  differences: ({ id }, { seen: observed }) => differs(machineIdFile, oneLine(observed.files.get(machineIdFile)?.toString()), id),
  changes: ({ id }, current) => {
    const paths = stateOf(current, dbusIdFile).type === 'file' ? [dbusIdFile, machineIdFile] : [machineIdFile];
    // no backup copy is kept: a reset must not restore the duplicate id
    return [...paths.map((path) => put(path, 0o444, Buffer.from(`${id}\n`), 'secret')), change(readIdAgain)];
  },
};
