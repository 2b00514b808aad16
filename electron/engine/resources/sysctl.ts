import type { SysctlResource } from '../../../shared/plan/resources/sysctl.ts';
import { sysctl as setSysctl } from '../node/verbs.ts';
import { differs, type BatchedHandler } from './kind.ts';

const normalizeSpaces = (value: string): string => value.trim().replace(/\s+/g, ' ');

/** Compares big integers, because some limits are too large for a number. */
const isAtLeast = (found: string | undefined, minimum: string): boolean =>
  found !== undefined && /^\d{1,20}$/.test(found) && BigInt(found) >= BigInt(minimum);

/** Reconciles a kernel parameter: `probes` says what to read from the host, and `changes` how to set it. */
export const sysctl: BatchedHandler<SysctlResource> = {
  probes: ({ key }) => ({ sysctls: [key] }),
  differences: ({ key, value, atLeast }, { observed }) => {
    const found = observed.sysctls.get(key);
    if (atLeast === true && isAtLeast(found, value)) return [];
    return differs('value', found ?? 'no such setting', normalizeSpaces(value));
  },
  changes: ({ key, value }) => [setSysctl(key, value)],
};
