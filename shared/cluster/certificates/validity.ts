import type { CertificatesSpec } from '../../spec/cluster-spec.ts';
import type { LeafGroup } from './leaf-groups.ts';

type Validity = CertificatesSpec['validity'];

/**
 * The terms that the wizard offers, in days, for the CAs and all other certificates together. With `years-10` and `years-100`
 * everything expires on the same day, and nothing has to be renewed before.
 */
export const terms = {
  'year-1': { authorities: 3650, leaves: 365 },
  'years-10': { authorities: 3650, leaves: 3650 },
  'years-100': { authorities: 36_500, leaves: 36_500 },
} as const satisfies Readonly<Record<string, Validity>>;
export type Term = keyof typeof terms;
const termIds = ['year-1', 'years-10', 'years-100'] as const satisfies readonly Term[];

/** The offered term with this validity; undefined for any other. */
export const termOf = ({ authorities, leaves }: Validity): Term | undefined =>
  termIds.find((id) => terms[id].authorities === authorities && terms[id].leaves === leaves);

/** How long a certificate is valid, compared with the spec. */
export const lengths = ['as-specified', 'shorter', 'longer'] as const;
export type Length = (typeof lengths)[number];

/** For how many days a certificate should be valid; undefined for a CA that was signed by the company's, which may expire earlier. */
export const daysFor = (group: LeafGroup | 'authority', { validity, parent }: CertificatesSpec): number | undefined => {
  if (group !== 'authority') return validity.leaves;
  return parent === undefined ? validity.authorities : undefined;
};

/** Between which times a certificate is valid, ISO 8601. */
interface Times {
  readonly notBefore: string;
  readonly notAfter: string;
}

const HOUR = 3_600_000;
const DAY = 24 * HOUR;

/**
 * Compares the validity of a certificate with the days that the spec wants; any is right where it wants none.
 * @param signer the CA that signed it, if another one did: a certificate may expire together with it
 */
export function lengthOf({ notBefore, notAfter }: Times, days: number | undefined, signer?: Times): Length {
  if (days === undefined) return 'as-specified';
  const end = Date.parse(notAfter);
  const wanted = Date.parse(notBefore) + days * DAY;
  const latest = signer === undefined ? wanted : Math.min(wanted, Date.parse(signer.notAfter));
  if (end < latest - HOUR) return 'shorter';
  // kubeadm dates certificates back to the beginning of their CA, and Barque by a day
  return end > wanted + DAY + HOUR && notBefore !== signer?.notBefore ? 'longer' : 'as-specified';
}
