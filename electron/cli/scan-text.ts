import type { Language } from '../../shared/model/language.ts';
import { benchmark, differing, reasons, type Scan, wantedWords } from '../../shared/cluster/scan/scan.ts';
import { padTo } from './columns.ts';

const words = {
  en: {
    counts: (recommended: number, all: number) => `${recommended} of ${all} settings are as recommended. The others:`,
    wanted: 'recommended',
    listeners: 'TLS listeners',
    unreached: 'UNREACHABLE',
    old: (what: string) => `ALSO ACCEPTS ${what}`,
  },
  zh: {
    counts: (recommended: number, all: number) => `${all} 项设置中有 ${recommended} 项符合建议。其余：`,
    wanted: '建议值',
    listeners: 'TLS 监听端口',
    unreached: '未能连接',
    old: (what: string) => `还接受 ${what}`,
  },
};

/** A scan as text: what differs from the benchmark with its numbers, why, and how each listener answers. */
export function scanText({ items, listeners }: Scan, language: Language): string {
  const w = words[language];
  const recommended = items.filter(({ state }) => state === 'recommended').length;
  return [
    benchmark,
    w.counts(recommended, items.length),
    ...differing(items).flatMap(({ id, subject, found, wanted, hosts }) => [
      `  ${padTo(id, 7)} ${subject}: ${found} (${w.wanted}: ${wantedWords(wanted, language)})  ${hosts.join(', ')}`,
      ...(reasons[id] === undefined ? [] : [`          ${reasons[id][language]}`]),
    ]),
    ...(listeners.length === 0 ? [] : [w.listeners]),
    ...listeners.map(({ host, component, port, protocol = w.unreached, cipher = '', issuer = '', old }) =>
      `  ${padTo(host, 14)} ${padTo(`${component} ${port}`, 30)} ${protocol} ${cipher} ${issuer && `CA=${issuer}`} ${old.length === 0 ? '' : w.old(old.join(', '))}`.trimEnd(),
    ),
    '',
  ].join('\n');
}
