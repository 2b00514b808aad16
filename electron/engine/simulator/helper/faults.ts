import { layout } from '../../../../shared/model/layout.ts';
import type { Machine } from '../machine/machine.ts';

/** Whether a program disappears right after it was installed, as if a security tool had deleted it. */
export const isRemoved = (machine: Machine, path: string): boolean =>
  machine.faults.has('helm-removed') && path === `${layout.bin}/helm`;

/** Whether another machine in the network has the VIP, as far as this machine sees it. */
export const addressIsTaken = (machine: Machine): boolean => machine.faults.has('address-taken');

/** The hardware address of that machine. */
export const strangerMac = '52:54:00:ba:d0:01';
