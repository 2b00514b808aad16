// The figures in the tables of docs/reference/downtime.md and its translation. They come from the lines that scenarios record.
import type { Language, LocalizedText } from '../../shared/model/language.ts';
import type { Results } from './result.ts';
import { wholeName } from './round.ts';

/** One way in which an operation is measured. */
interface Case {
  readonly label?: LocalizedText;
  /** Their parts count too. */
  readonly scenarios: readonly string[];
  /** The line that reports the operation, with its seconds in a group. The writing client's downtimes follow it. */
  readonly line?: RegExp;
  /** The line of a run that did only part of the operation: its downtime counts, and its time does not. */
  readonly partialLine?: RegExp;
}

/** A row of the table of operations. */
interface OperationRow {
  /** The beginning of its first cell. */
  readonly name: LocalizedText;
  readonly cases: readonly Case[];
  /** Replaces the figure where a number would mislead. */
  readonly downtime?: LocalizedText;
}

export const operationRows: readonly OperationRow[] = [
  {
    name: { en: 'add workers:', zh: '增加 worker：' },
    cases: [
      {
        label: { en: 'two', zh: '两台' },
        scenarios: ['add-workers'],
        line: /^two workers join: (\d+) s/,
      },
    ],
  },
  {
    name: { en: 'add masters:', zh: '增加 master：' },
    cases: [
      {
        label: { en: 'one to three', zh: '一台到三台' },
        scenarios: ['members', 'members-stacked'],
        line: /^1 to 3 masters: (\d+) s/,
      },
      { label: { en: 'three to five', zh: '三台到五台' }, scenarios: ['members'], line: /^3 to 5 masters: (\d+) s/ },
    ],
  },
  { name: { en: 'change settings:', zh: '更改设置：' }, cases: [{ scenarios: ['reconfigure'], line: /^.+: (\d+) s$/ }] },
  {
    name: { en: 'change `hardening`', zh: '更改 `hardening`' },
    cases: [{ scenarios: ['hardening'], line: /^back to standard: (\d+) s/, partialLine: /^(to strict|resumed)\b/ }],
  },
  {
    name: { en: 'upgrade:', zh: '升级：' },
    cases: [
      {
        label: { en: 'one minor version', zh: '一个次版本' },
        scenarios: ['upgrade-to-default', 'upgrade-stacked'],
        line: /^barque upgrade: (\d+) s/,
        partialLine: /^(barque resume|.* is rolled back):/,
      },
      {
        label: { en: 'three', zh: '三个' },
        scenarios: ['upgrade-old-etcd', 'upgrade'],
        line: /^barque upgrade: (\d+) s/,
        partialLine: /^(the images are staged|barque upgrade, killed .*?):/,
      },
    ],
  },
  {
    name: { en: 'reboot:', zh: '重启：' },
    cases: [{ label: { en: 'five nodes', zh: '五个节点' }, scenarios: ['upgrade-stacked'], line: /^barque reboot: (\d+) s/ }],
  },
  { name: { en: 'drain:', zh: '排空：' }, cases: [{ scenarios: ['upgrade-equals-new'] }] },
  {
    name: { en: 'remove:', zh: '移除：' },
    cases: [
      { label: { en: 'a worker', zh: '一台 worker' }, scenarios: ['remove-worker'], line: /^w2 leaves \(\d+\): (\d+) s/ },
      { label: { en: 'two masters', zh: '两台 master' }, scenarios: ['members'], line: /^5 to 3 masters: (\d+) s/ },
    ],
  },
  { name: { en: 'replace:', zh: '替换：' }, cases: [{ scenarios: ['members-stacked'], line: /^replaced at [\w ]+: (\d+) s/ }] },
  {
    name: { en: 'renew certificates:', zh: '证书续期：' },
    cases: [
      {
        scenarios: ['renew', 'firewall'],
        line: /^renewed: (\d+) s/,
        partialLine: /^[\d.]+ s; /,
      },
    ],
  },
  {
    name: { en: 'renewal by the masters:', zh: 'master 自动续期：' },
    cases: [{ scenarios: ['auto-renewal', 'auto-renewal-stacked'], line: /^the timers of all masters fire at once: (\d+) s/ }],
  },
  {
    name: { en: 'repair:', zh: '修复：' },
    cases: [
      {
        label: { en: 'five faults, by an apply', zh: '五个故障，由 apply 修复' },
        scenarios: ['health-apply'],
        line: /^repaired in ([\d.]+) s/,
      },
    ],
  },
  {
    name: { en: 'failover drill:', zh: '故障切换测试：' },
    cases: [{ scenarios: ['drill'] }],
    downtime: { en: '[by fault](#when-a-master-fails)', zh: '[因故障而异](#master-故障时)' },
  },
  {
    name: { en: 'backup:', zh: '备份：' },
    cases: [{ scenarios: ['restore'], line: /^barque backup: (\d+) s/ }],
  },
  {
    name: { en: 'restore:', zh: '恢复：' },
    cases: [
      {
        scenarios: ['restore', 'scheduled-backup', 'all-hosts-lost'],
        // a resumed restore has no control plane left to stop
        line: /(?:restored in |^(?=.*stop-control-plane\/))([\d.]+) s/,
      },
    ],
    downtime: { en: 'while it runs', zh: '恢复期间' },
  },
  {
    name: { en: 'defragment etcd:', zh: '整理 etcd 碎片：' },
    cases: [{ scenarios: ['etcd-full'], line: /^barque etcd defrag[\w ]*: (\d+) s/ }],
  },
  {
    name: { en: 'shut down:', zh: '停机：' },
    cases: [{ scenarios: ['shutdown'], line: /^took ([\d.]+) s; changed(?=.*stop-workloads\/)/ }],
    downtime: { en: 'until the start', zh: '直到再次启动' },
  },
  {
    name: { en: 'start:', zh: '启动：' },
    cases: [{ scenarios: ['shutdown'], line: /^took ([\d.]+) s; changed(?!.*stop-workloads\/)/ }],
    downtime: { en: 'until the masters run', zh: '直到 master 运行' },
  },
  {
    name: { en: 'extend the CAs:', zh: '延长 CA：' },
    cases: [
      {
        label: { en: 'after expiry', zh: '过期之后' },
        scenarios: ['extend-ca'],
        line: /^extended after expiry in (\d+) s/,
      },
    ],
  },
  {
    name: { en: 'rotate the CAs:', zh: '轮换 CA：' },
    cases: [
      {
        label: { en: 'each phase', zh: '每个阶段' },
        scenarios: ['rotate-ca'],
        line: /^(?:trust|switch|drop): (\d+) s/,
      },
    ],
  },
  {
    name: { en: 'new addresses:', zh: '更换 IP：' },
    cases: [{ scenarios: ['move', 'move-stacked'], line: /^moved in ([\d.]+) s/ }],
    downtime: { en: 'until the move has finished', zh: '直到更换完成' },
  },
  {
    name: { en: 'reset:', zh: '卸载：' },
    cases: [{ scenarios: ['reset'], line: /^took ([\d.]+) s/ }],
    downtime: { en: 'permanent', zh: '永久' },
  },
];

/** The rows of the table of failovers. `lacks` names the columns whose fault does not exist with that endpoint. */
const endpointRows: readonly {
  name: LocalizedText;
  endpoint: string;
  scenarios: readonly string[];
  lacks?: readonly Column[];
}[] = [
  { name: { en: 'Keepalived', zh: 'Keepalived' }, endpoint: 'keepalived', scenarios: ['drill', 'endpoints'], lacks: ['backend'] },
  { name: { en: 'with HAProxy', zh: '加 HAProxy' }, endpoint: 'haproxy', scenarios: ['drill', 'endpoints'] },
  { name: { en: 'with NGINX', zh: '加 NGINX' }, endpoint: 'nginx', scenarios: ['drill', 'endpoints'] },
  {
    name: { en: '`node-local`', zh: '`node-local`' },
    endpoint: 'node-local',
    scenarios: ['drill-node-local'],
    lacks: ['backend', 'powerCut'],
  },
  { name: { en: 'LVS,', zh: 'LVS（' }, endpoint: 'lvs', scenarios: ['lvs'], lacks: ['backend'] },
  {
    name: { en: '`external`', zh: '`external`' },
    endpoint: 'external',
    scenarios: ['drill-external'],
    lacks: ['backend', 'powerCut'],
  },
];

const drillLine = (fault: string): string => String.raw`${fault} on \S+: writes ([\d.]+) s .*?, reused ([\d.]+)`;

/** What follows the endpoint in the lines of each column, with the seconds on new connections and on a reused one. */
const failoverColumns = {
  apiServer: drillLine('api-server'),
  master: drillLine('master-network'),
  backend: drillLine('backend-network'),
  etcd: drillLine('etcd-(?:member|leader)'),
  powerCut: String.raw`holder, power cut: new connections ([\d.]+) s .*Kubernetes' client ([\d.]+) s`,
};
type Column = keyof typeof failoverColumns;

const texts = {
  en: { none: 'not measured', unit: 's', to: 'to', colon: ': ', comma: ', ', semicolon: '; ' },
  zh: { none: '未测量', unit: '秒', to: '至', colon: '：', comma: '、', semicolon: '；' },
};

/** The longest times without a successful write in these lines, in milliseconds (`describeDowntime` in scenarios/writer.ts). */
export const parseDowntimes = (lines: readonly string[]): number[] =>
  [...lines.join('\n').matchAll(/\baway (\d+) ms at most/g)].map(([, ms]) => Number(ms));

interface Measurement {
  readonly figures: readonly number[];
  readonly downtimesMs: readonly number[];
}

function parseMeasurements(lines: readonly string[], pattern: RegExp): Measurement[] {
  return lines.flatMap((line, index) => {
    const [text, ...groups] = pattern.exec(line) ?? [];
    if (text === undefined) return [];
    const following = lines.slice(index + 1);
    const end = following.findIndex((next) => !/^(\w+ connections: .*)?away \d/.test(next));
    return {
      figures: groups.map(Number),
      downtimesMs: parseDowntimes([line, ...(end === -1 ? following : following.slice(0, end))]),
    };
  });
}

/** The measurements of the passed runs of these scenarios and their parts. */
function findMeasurements(results: Results, scenarios: readonly string[], pattern: RegExp | undefined): Measurement[] {
  if (pattern === undefined) return [];
  return Object.entries(results).flatMap(([name, { passed, measured }]) =>
    passed && scenarios.includes(wholeName(name)) ? parseMeasurements(measured, pattern) : [],
  );
}

const formatTenths = (ms: number): string => (Math.round(ms / 100) / 10).toFixed(1);

function formatTime({ scenarios, line }: Case, results: Results, language: Language): string | undefined {
  const seconds = findMeasurements(results, scenarios, line).flatMap(({ figures }) => figures.map(Math.round));
  if (seconds.length === 0) return undefined;
  const [shortest, longest] = [Math.min(...seconds), Math.max(...seconds)];
  const { to, unit } = texts[language];
  return `${shortest === longest ? '' : `${shortest} ${to} `}${longest} ${unit}`;
}

function formatDowntime({ scenarios, line, partialLine }: Case, results: Results, language: Language): string | undefined {
  const all = [line, partialLine].flatMap((pattern) => findMeasurements(results, scenarios, pattern));
  const downtimes = all.flatMap(({ downtimesMs }) => downtimesMs);
  return downtimes.length === 0 ? undefined : `${formatTenths(Math.max(...downtimes))} ${texts[language].unit}`;
}

/** The cells "time", "max. API downtime" and "measured by". */
function operationCells({ cases, downtime }: OperationRow, results: Results, language: Language): string[] {
  const { none, colon, comma, semicolon } = texts[language];
  const cell = (format: typeof formatTime, hasLabels: boolean): string => {
    const figures = cases.flatMap((one) => {
      const figure = format(one, results, language);
      const label = hasLabels && one.label ? `${one.label[language]}${colon}` : '';
      return figure === undefined ? [] : `${label}${figure}`;
    });
    return figures.length === 0 ? none : figures.join(semicolon);
  };
  const measuring = cases.flatMap(({ scenarios, line, partialLine }) =>
    scenarios.filter((name) => [line, partialLine].some((pattern) => findMeasurements(results, [name], pattern).length > 0)),
  );
  const names = [...new Set(measuring)].map((name) => `\`${name}\``).join(comma);
  return [cell(formatTime, true), downtime?.[language] ?? cell(formatDowntime, cases.length > 1), names || '–'];
}

function failoverCells(
  { endpoint, scenarios, lacks = [] }: (typeof endpointRows)[number],
  results: Results,
  language: Language,
): string[] {
  return Object.entries(failoverColumns).map(([column, line]) => {
    if (lacks.some((lacking) => lacking === column)) return '–';
    const found = findMeasurements(results, scenarios, new RegExp(`^${endpoint}, ${line}`));
    if (found.length === 0) return texts[language].none;
    const longest = (index: number): string =>
      formatTenths(Math.round(1000 * Math.max(...found.map(({ figures }) => figures[index] ?? 0))));
    return `${longest(0)}${texts[language].comma}${longest(1)}`;
  });
}

/** Replaces the last cells of the one table row that begins with `name`. */
function replaceLastCells(lines: readonly string[], name: string, cells: readonly string[]): string[] {
  const isRow = (line: string): boolean => line.startsWith(`| ${name}`);
  const count = lines.filter(isRow).length;
  if (count !== 1) throw new Error(`${count} rows of the handbook begin with "${name}"; its figures need exactly one`);
  return lines.map((line) => (isRow(line) ? `${[...line.split(' | ').slice(0, -cells.length), ...cells].join(' | ')} |` : line));
}

/** The page with the recorded figures in its tables. All other text is written by hand, and stays. */
export function fillFigures(page: string, results: Results, language: Language): string {
  const rows = [
    ...operationRows.map((row) => ({ name: row.name, cells: operationCells(row, results, language) })),
    ...endpointRows.map((row) => ({ name: row.name, cells: failoverCells(row, results, language) })),
  ];
  return rows.reduce((lines, { name, cells }) => replaceLastCells(lines, name[language], cells), page.split('\n')).join('\n');
}

/** The pages, from the top of the repository. */
export const handbookPages: readonly (readonly [Language, string])[] = [
  ['en', 'docs/reference/downtime.md'],
  ['zh', 'docs/reference/downtime.zh-CN.md'],
];
