import { createHash } from 'node:crypto';

const idOf = (name: string): string => createHash('sha256').update(`practice host ${name}`).digest('hex');

/** Ids of a host's system and hardware, derived from its name, so that they are the same after every start. */
export const machineIdOf = (name: string): string => idOf(name).slice(0, 32);
export const macOf = (name: string): string => `52:54:00:${(idOf(name).slice(32, 38).match(/../g) ?? []).join(':')}`;
export const productUuidOf = (name: string): string => {
  const id = idOf(`${name} uuid`);
  return `${id.slice(0, 8)}-${id.slice(8, 12)}-4${id.slice(13, 16)}-a${id.slice(17, 20)}-${id.slice(20, 32)}\n`;
};
