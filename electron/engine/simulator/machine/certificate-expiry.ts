import { X509Certificate } from 'node:crypto';
import type { Machine } from './machine.ts';
import { memoized } from '../../util/memoized.ts';

/** When the certificate in a file expires, in ms since the epoch; undefined if there is no readable one. */
export function readExpiry({ files }: Machine, path: string): number | undefined {
  const text = files.text(path);
  return text === undefined ? undefined : parseExpiry(text);
}

/** When the first certificate in a PEM text expires, in ms since the epoch; undefined if there is no readable one. */
export const parseExpiry = memoized((pem): number | undefined => {
  try {
    return Date.parse(new X509Certificate(pem).validTo);
  } catch {
    return undefined;
  }
});

/** Go's error text for a certificate that has expired by a host's clock. */
export const formatExpiredError = (machine: Machine, expiry: number): string =>
  `x509: certificate has expired or is not yet valid: current time ${rfc3339(machine.date())} is after ${rfc3339(expiry)}`;

const rfc3339 = (ms: number): string => new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z');

/** Whether a certificate's expiry has passed by a host's clock. An unreadable certificate counts as valid. */
export const hasExpired = (machine: Machine, expiry: number | undefined): expiry is number =>
  expiry !== undefined && machine.date() >= expiry;
