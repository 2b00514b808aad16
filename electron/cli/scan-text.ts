import type { Language } from '../../shared/model/language.ts';
import { benchmark, groupDeviations, deviationReasons, type Scan, formatExpectedValue } from '../../shared/cluster/scan/scan.ts';
import { padTo } from './columns.ts';

const messages = {
  en: {
    counts: (recommended: number, all: number) =>
      `${recommended} of ${all} settings match the recommended values. The following do not:`,
    wanted: 'recommended',
    listeners: 'TLS listeners',
    unreachable: 'UNREACHABLE',
    legacyProtocols: (protocols: string) => `ALSO ACCEPTS ${protocols}`,
  },
  zh: {
    counts: (recommended: number, all: number) => `${all} 项设置中有 ${recommended} 项符合建议。其余：`,
    wanted: '建议值',
    listeners: 'TLS 监听端口',
    unreachable: '未能连接',
    legacyProtocols: (protocols: string) => `还接受 ${protocols}`,
  },
};

/** Formats a CIS scan: deviations from the benchmark with their ids and reasons, and the TLS settings of each listener. */
export function formatScan({ items, listeners }: Scan, language: Language): string {
  const msg = messages[language];
  const recommended = items.filter(({ state }) => state === 'recommended').length;
  return [
    benchmark,
    msg.counts(recommended, items.length),
    ...groupDeviations(items).flatMap(({ id, subject, found, wanted, hosts }) => [
      `  ${padTo(id, 7)} ${subject}: ${found} (${msg.wanted}: ${formatExpectedValue(wanted, language)})  ${hosts.join(', ')}`,
      ...(deviationReasons[id] === undefined ? [] : [`          ${deviationReasons[id][language]}`]),
    ]),
    ...(listeners.length === 0 ? [] : [msg.listeners]),
    ...listeners.map(({ host, component, port, protocol = msg.unreachable, cipher = '', issuer = '', old: legacyProtocols }) =>
      `  ${padTo(host, 14)} ${padTo(`${component} ${port}`, 30)} ${protocol} ${cipher} ${issuer && `CA=${issuer}`} ${legacyProtocols.length === 0 ? '' : msg.legacyProtocols(legacyProtocols.join(', '))}`.trimEnd(),
    ),
    '',
  ].join('\n');
}
