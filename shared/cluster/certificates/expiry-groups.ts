/** The certificates that expire on one day. */
export interface ExpiryGroup<Certificate> {
  /** When the first of them expires, ISO 8601. */
  readonly expiresAt: string;
  readonly certificates: readonly Certificate[];
}

/** Groups certificates by the day (UTC) on which they expire, the soonest first. Within a day they keep their order. */
export function groupByExpiry<Certificate extends { readonly notAfter: string }>(
  certificates: readonly Certificate[],
): ExpiryGroup<Certificate>[] {
  const expiryDay = ({ notAfter }: Certificate) => new Date(notAfter).toISOString().slice(0, 10);
  const expiries = certificates.map(({ notAfter }) => notAfter).sort((a, b) => Date.parse(a) - Date.parse(b));
  const days = new Map<string, ExpiryGroup<Certificate>>();
  for (const expiresAt of expiries) {
    const day = new Date(expiresAt).toISOString().slice(0, 10);
    if (!days.has(day)) days.set(day, { expiresAt, certificates: certificates.filter((one) => expiryDay(one) === day) });
  }
  return [...days.values()];
}
