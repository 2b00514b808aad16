import { schedulePowerCycle } from '../../simulator/host/power.ts';
import type { Call, SimulatedCommand } from '../../simulator/program/program.ts';

/** The simulator's implementation of the command that powers off a host. */
export const shutdownCommands: readonly SimulatedCommand[] = [{ program: 'systemd-run', run: schedulePowerOff }];

/** The delay before the power cycle. It is real time, whatever the simulation's speed, so that the run has ended by then. */
const delayMs = 60_000;

/**
 * `systemd-run --unit=UNIT --on-active=60 ... systemctl poweroff`. A simulated host has no power button, so it boots by
 * itself.
 */
function schedulePowerOff(call: Call): number {
  const unit = call.argv.find((word) => word.startsWith('--unit='))?.slice('--unit='.length) ?? 'run';
  call.machine.setUnit(`${unit}.timer`, { active: 'active' });
  schedulePowerCycle(call, delayMs);
  return 0;
}
