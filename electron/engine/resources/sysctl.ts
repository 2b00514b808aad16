import type { SysctlResource } from '../../../shared/plan/resources/sysctl.ts';
import { sysctl as setSysctl } from '../node/verbs.ts';
import { differs, type QuickKind } from './kind.ts';

const words = (value: string): string => value.trim().replace(/\s+/g, ' ');

/** Compares big integers, because some limits are too large for a number. */
const isAtLeast = (found: string | undefined, least: string): boolean =>
  found !== undefined && /^\d{1,20}$/.test(found) && BigInt(found) >= BigInt(least);

export const sysctl: QuickKind<SysctlResource> = {
  wants: ({ key }) => ({ sysctls: [key] }),
  differences: ({ key, value, atLeast }, { seen }) => {
    const found = seen.sysctls.get(key);
    if (atLeast === true && isAtLeast(found, value)) return [];
    return differs('value', found ?? 'no such setting', words(value));
  },
  changes: ({ key, value }) => [setSysctl(key, value)],
};
