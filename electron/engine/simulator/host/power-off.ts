import type { Call, Program } from '../program/program.ts';
import { cutPower, start } from './power.ts';

/** In ms of real time, whatever the speed of practice: by then the run that asks for it has ended. */
const MINUTE = 60_000;

/**
 * `systemd-run --unit=UNIT --on-active=60 ... systemctl poweroff`: the host is off in a minute. Nobody stands beside a practice host to
 * switch it on, so it starts again by itself.
 */
export const systemdRun: Program = (call) => {
  const unit = call.argv.find((word) => word.startsWith('--unit='))?.slice('--unit='.length) ?? 'run';
  call.machine.setUnit(`${unit}.timer`, { active: 'active' });
  return powerCycle(call, MINUTE);
};

/** `systemctl reboot`: it answers before the host goes down. */
export const reboot = (call: Call): number => powerCycle(call, 0);

function powerCycle({ machine, cluster, programs }: Call, afterMs: number): number {
  const { cut } = machine;
  const off = () => {
    if (cut.aborted) return;
    cutPower(cluster, machine);
    start({ machine, cluster, programs, signal: new AbortController().signal }).catch(() => undefined);
  };
  setTimeout(off, afterMs).unref();
  return 0;
}
