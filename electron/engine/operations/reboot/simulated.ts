import { schedulePowerCycle } from '../../simulator/host/power.ts';
import type { Call, SimulatedCommand } from '../../simulator/program/program.ts';

/** The simulator's implementation of the command that reboots a host. */
export const rebootCommands: readonly SimulatedCommand[] = [
  { program: 'systemctl', matches: ([, verb]) => verb === 'reboot', run: reboot },
];

/** `systemctl reboot` returns before the host goes down. */
function reboot(call: Call): number {
  schedulePowerCycle(call, 0);
  return 0;
}
