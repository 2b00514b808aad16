import type { Helper } from './helper.ts';
import { keyIn } from '../machine/machine.ts';
import type { Said } from './said.ts';
import { removeUnit, startUnit, stopUnit } from '../host/services.ts';

/**
 * The verb `service`: removes a unit, stops it, or enables it. With `start` it also (re)starts the unit and records the stamp.
 * Failures show in the unit's state and journal.
 */
export async function serviceVerb(helper: Helper, [name = '', action = '', stamp = '']: readonly string[]): Promise<Said> {
  const { machine, run } = helper;
  if (action === 'stop') {
    stopUnit(helper, name);
    return {};
  }
  if (action === 'remove') {
    removeUnit(helper, name);
    machine.stamps.delete(keyIn(run, name));
    return {};
  }
  if (machine.unitText(name) === undefined)
    return { status: 1, errors: `Failed to enable unit: Unit file ${name} does not exist.\n` };
  machine.enable(name);
  if (action === 'start') {
    await startUnit(helper, name);
    machine.stamps.set(keyIn(run, name), stamp);
  }
  return {};
}
