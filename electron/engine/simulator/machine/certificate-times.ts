import { X509Certificate } from 'node:crypto';
import type { Machine } from './machine.ts';
import { memoized } from '../../util/memoized.ts';

/** Until when the certificate in a file is valid, in ms since the epoch; undefined if there is no readable one. */
export function validUntil({ files }: Machine, path: string): number | undefined {
  const text = files.text(path);
  return text === undefined ? undefined : endOf(text);
}

/** Until when the first certificate in a text is valid, in ms since the epoch; undefined if there is no readable one. */
export const endOf = memoized((pem): number | undefined => {
  try {
    return Date.parse(new X509Certificate(pem).validTo);
  } catch {
    return undefined;
  }
});

/** Go's error text for a certificate that has expired by a host's clock. */
export const expiredWords = (machine: Machine, until: number): string =>
  `x509: certificate has expired or is not yet valid: current time ${rfc3339(machine.date())} is after ${rfc3339(until)}`;

const rfc3339 = (ms: number): string => new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z');

/** Whether that time has passed by a host's clock. An unreadable certificate counts as valid. */
export const isPast = (machine: Machine, until: number | undefined): until is number =>
  until !== undefined && machine.date() >= until;
