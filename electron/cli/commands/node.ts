import { stillToLeave } from '../../../shared/operations/leave/still-to-leave.ts';
import { openBundle } from '../../engine/bundle/bundle.ts';
import { openHostKeys } from '../../engine/transport/host-keys.ts';
import { readRecord } from '../../engine/workspace/record.ts';
import { missing } from '../arguments.ts';
import { exit } from '../exit.ts';
import { openSession } from '../session.ts';
import { applyFor } from './apply.ts';
import type { Command } from './command.ts';
import { operateFor } from './operate.ts';
import { removedBefore } from '../../engine/journal/run-order.ts';

const nodeMissing = () => missing('NODE', '节点');

/** `barque node remove`: nodes leave the cluster for good. */
export const nodeRemove: Command = async (invocation) => {
  const { arguments: given, console, signal } = invocation;
  if (given.operand === undefined) throw nodeMissing();
  const session = await openSession(given, console, false, signal);
  const { operand: nodes, gone, 'lose-pods': losePods } = given;
  return operateFor(invocation, session, { operation: 'leave', nodes: nodes.split(','), gone, losePods });
};

/** `barque node replace`: the lost nodes leave, then the hosts that their rows in the spec name now join. Given again, it goes on. */
export const nodeReplace: Command = async (invocation) => {
  const { arguments: given, console, signal } = invocation;
  const { operand, bundle } = given;
  if (operand === undefined) throw nodeMissing();
  if (bundle === undefined) throw missing('-b BUNDLE', '-b 离线包');
  const session = await openSession(given, console, false, signal);
  const { workspace, spec, reach } = session;
  const nodes = stillToLeave(operand.split(','), spec, await readRecord(workspace.dir), await removedBefore(workspace));
  if (nodes.length > 0) {
    // a bundle that cannot be read is reported while the lost node can still come back
    await (await openBundle(bundle, signal)).close();
    const end = await operateFor(invocation, session, { operation: 'leave', nodes, gone: 'replaced' });
    if (end !== exit.success) return end;
  }
  // the lost host's key is forgotten
  const hostKeys = await openHostKeys(workspace.knownHosts);
  return applyFor(invocation, { ...session, reach: { ...reach, hostKeys } }, bundle);
};
