import { importText } from './nodes.ts';
import type { ImportedHostList } from './rows.ts';

/** Imports a text and summarises the result, one line per item: nodes, logins, secrets, settings, skipped items, problems. */
export function summarizeImport(text: string): string[] {
  return summaryLines(importText(text));
}

export const summaryLines = ({
  kind,
  nodes,
  access,
  bastion,
  secrets,
  settings,
  skipped,
  problems,
}: ImportedHostList): string[] => [
  kind ?? 'nothing',
  ...nodes.map(({ name, roles, access: nodeAccess, ...columns }) => {
    const filled = Object.entries(columns).flatMap(([column, text]) =>
      text === '' || column === 'key' ? [] : [`${column}=${text}`],
    );
    return [name, roles, ...filled, ...(nodeAccess ? [`as ${nodeAccess.user}`] : [])].join(' ');
  }),
  ...(access ? [`login ${access.user} by ${access.auth}, ${access.become}`] : []),
  ...(bastion ? [`bastion ${[bastion.address, bastion.port].filter(Boolean).join(':')} ${bastion.user} by ${bastion.auth}`] : []),
  ...secrets.map(({ name, value }) => `${name}: ${value}`),
  ...settings.map(({ field, value }) => `${field}: ${value}`),
  ...skipped.map(({ what, name, why }) => `left ${what} ${name}: ${why}`),
  ...problems.map(({ code, params }) => `${code} ${Object.values(params).flat().join(' ')}`.trim()),
];
