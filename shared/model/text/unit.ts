import { nodePath } from '../layout.ts';

/** Escapes a value for a systemd unit, where `%` begins a specifier. */
export const unitValue = (text: string): string => text.replaceAll('%', '%%');

/** Puts Barque's binaries first on a unit's PATH. */
export const pathEnvironment = `Environment=PATH=${nodePath}`;

/** The variables that make a program use a proxy. */
export const proxyVariables = ['HTTP_PROXY', 'HTTPS_PROXY', 'ALL_PROXY', 'http_proxy', 'https_proxy', 'all_proxy'] as const;

/**
 * Overrides a proxy in systemd's own environment. `UnsetEnvironment=` would also remove a proxy that an administrator sets for
 * the unit, and systemd 219 does not have that directive.
 */
export const noProxyEnvironment = `Environment=${proxyVariables.map((name) => `${name}=`).join(' ')}`;

/** Prevents a unit from starting on an empty mount point before its disk is mounted. */
export const requiresMounts = (...paths: readonly string[]): string => `RequiresMountsFor=${paths.map(unitValue).join(' ')}`;

/** The last assignment in an EnvironmentFile of systemd, on one line and without quotes; undefined if it has none. */
export function parseVariable(text: string, name: string): string | undefined {
  // quotes and backslashes continue a value in the next line
  const assignments = text
    .slice(0, 65_536)
    .replace(/\r\n?/g, '\n')
    .matchAll(/^[ \t]*(\w+)[ \t]*=[ \t]*((?:"[^"]*"|'[^']*')?(?:\\\n|[^\n])*)/gm);
  return [...assignments]
    .findLast((assignment) => assignment[1] === name)?.[2]
    ?.replace(/\\\n|["'\\]/g, '')
    .replace(/[\s\p{Cc}\p{Cf}]+/gu, ' ')
    .trim();
}
