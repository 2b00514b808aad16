import { importText } from './nodes.ts';
import type { Imported } from './rows.ts';

/**
 * Everything that an import returns, one line each, so that tests can compare it: nodes, logins, secrets, settings, left out,
 * problems.
 */
export function told(text: string): string[] {
  return lines(importText(text));
}

export const lines = ({ kind, nodes, access, bastion, secrets, settings, left, problems }: Imported): string[] => [
  kind ?? 'nothing',
  ...nodes.map(({ name, roles, access: own, ...columns }) => {
    const filled = Object.entries(columns).flatMap(([column, text]) =>
      text === '' || column === 'key' ? [] : [`${column}=${text}`],
    );
    return [name, roles, ...filled, ...(own ? [`as ${own.user}`] : [])].join(' ');
  }),
  ...(access ? [`login ${access.user} by ${access.auth}, ${access.become}`] : []),
  ...(bastion ? [`bastion ${[bastion.address, bastion.port].filter(Boolean).join(':')} ${bastion.user} by ${bastion.auth}`] : []),
  ...secrets.map(({ name, value }) => `${name}: ${value}`),
  ...settings.map(({ field, value }) => `${field}: ${value}`),
  ...left.map(({ what, name, why }) => `left ${what} ${name}: ${why}`),
  ...problems.map(({ code, params }) => `${code} ${Object.values(params).flat().join(' ')}`.trim()),
];
