import { nodePath } from '../layout.ts';

/** A value inside of a systemd unit, where `%` begins a specifier. */
export const unitValue = (text: string): string => text.replaceAll('%', '%%');

/** Barque's programs come first on the PATH of whatever it starts. */
export const pathEnvironment = `Environment=PATH=${nodePath}`;

/** The variables that make a program use a proxy. */
export const proxyVariables = ['HTTP_PROXY', 'HTTPS_PROXY', 'ALL_PROXY', 'http_proxy', 'https_proxy', 'all_proxy'] as const;

/**
 * Overrides a proxy in systemd's own environment. `UnsetEnvironment=` would also remove one that the site sets for a unit, and systemd 219
 * does not know it.
 */
export const noProxyEnvironment = `Environment=${proxyVariables.map((name) => `${name}=`).join(' ')}`;

/** Keeps a unit from starting on an empty directory while the disk that belongs there is not mounted yet. */
export const requiresMounts = (...paths: readonly string[]): string => `RequiresMountsFor=${paths.map(unitValue).join(' ')}`;
