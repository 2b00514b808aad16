import type { Language } from '../../model/language.ts';
import type { DrawnCluster, DrawnNode, DrawnState } from './cluster.ts';
import { type Svg, svg } from './svg.ts';
import { topologyWords } from './words.ts';

const box = { width: 128, height: 58, gap: 14 };
const perRow = 7;
/** The most masters, and the most workers, that are drawn. */
const most = 14;
const margin = 12;
const width = perRow * (box.width + box.gap) - box.gap + 2 * margin;
const middle = width / 2;
const address = { top: 32, width: 220, height: 30 };
/** Where the first row of hosts begins. */
const hostsTop = 96;

/** Colours on paper. In the interface the style sheet has its own for the same classes. */
export const ink = { text: '#17212c', quiet: '#556372', line: '#8a97a6', accent: '#0f5d78' } as const;
const fills: Readonly<Record<DrawnState, readonly [fill: string, stroke: string]>> = {
  good: ['#ffffff', '#1c7445'],
  busy: ['#e4edfb', '#1d5fbf'],
  bad: ['#fdeae8', '#b3261e'],
  unknown: ['#fdf0d8', '#8a5300'],
  planned: ['#ffffff', ink.line],
};
export const fonts = "Inter, 'Segoe UI', 'PingFang SC', 'Microsoft YaHei', 'Noto Sans CJK SC', sans-serif";

/** A drawing of a cluster with its state: who asks, the address, the endpoint's hosts, the masters, the workers, and the networks. */
export function drawingOf(cluster: DrawnCluster, language: Language): Svg {
  const words = topologyWords[language];
  const { endpoint, pods, services, endpointHosts = [] } = cluster;
  const [masters, workers] = [cluster.nodes.filter(({ master }) => master), cluster.nodes.filter(({ master }) => !master)];
  const mastersTop = hostsTop + (endpointHosts.length === 0 ? 0 : heightOf(endpointHosts.length) + 26);
  const workersTop = mastersTop + heightOf(masters.length) + 22;
  const bottom = workersTop + heightOf(workers.length);
  const networks = [
    ...(pods === undefined ? [] : [`${words.pods} ${pods}`]),
    ...(services === undefined ? [] : [`${words.services} ${services}`]),
  ].join('   ·   ');
  const [drawnMasters, drawnWorkers] = [placed(masters, mastersTop), placed(workers, workersTop)];
  const drawnEndpointHosts = placed(endpointHosts, hostsTop);
  const firstRow = (places: readonly Place[]): Place[] => places.filter(({ y }) => y === places[0]?.y);
  const toMasters = drawnEndpointHosts.flatMap((host) =>
    firstRow(drawnMasters).map(({ x, y }) =>
      wire(host.x + box.width / 2, host.y + box.height, x + box.width / 2, y, holds(host)),
    ),
  );
  return svg(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      class: 'topology',
      viewBox: `0 0 ${width} ${bottom + (networks === '' ? 4 : 34)}`,
      role: 'img',
      'font-family': fonts,
      'font-size': 12,
    },
    svg('title', {}, words.title(masters.length, workers.length, endpoint)),
    svg('rect', {
      class: 'net',
      x: 1,
      y: mastersTop - 16,
      width: width - 2,
      height: bottom - mastersTop + (networks === '' ? 18 : 48),
      rx: 8,
      fill: '#f4f6f8',
      stroke: '#d9dfe6',
      'stroke-dasharray': '5 4',
    }),
    ...(networks === '' ? [] : [label(margin, bottom + 24, networks)]),
    label(middle, 16, words.clients, 'middle'),
    wire(middle, 22, middle, address.top),
    ...firstRow([...drawnEndpointHosts, ...drawnMasters]).map((place) =>
      wire(middle, address.top + address.height, place.x + box.width / 2, place.y, holds(place)),
    ),
    ...toMasters,
    svg(
      'g',
      { class: endpoint === '' ? 'vip missing' : 'vip' },
      svg('rect', {
        x: middle - address.width / 2,
        y: address.top,
        width: address.width,
        height: address.height,
        rx: address.height / 2,
        fill: '#e3f0f4',
        stroke: ink.accent,
      }),
      svg(
        'text',
        { x: middle, y: address.top + 20, 'text-anchor': 'middle', 'font-weight': 600, fill: ink.accent },
        endpoint === '' ? words.noAddress : endpoint,
      ),
    ),
    ...[...drawnEndpointHosts, ...drawnMasters, ...drawnWorkers].map((place) => drawnNode(place, language)),
  );
}

interface Place {
  /** Undefined for the box that stands for all others. */
  readonly node: DrawnNode | undefined;
  readonly others: number;
  readonly x: number;
  readonly y: number;
}

const holds = ({ node }: Place): boolean => node?.also?.includes('holds') === true;

const heightOf = (nodes: number): number => Math.ceil(Math.min(nodes, most) / perRow) * (box.height + box.gap);

/** Where nodes are drawn. If there are too many, those that somebody must look at are among the drawn ones. */
function placed(nodes: readonly DrawnNode[], top: number): Place[] {
  const isFine = ({ state }: DrawnNode) => state === 'good' || state === 'planned';
  const isCut = nodes.length > most;
  const first = isCut ? [...nodes.filter((node) => !isFine(node)), ...nodes.filter(isFine)].slice(0, most - 1) : nodes;
  const boxes: readonly (DrawnNode | undefined)[] = isCut ? [...first, undefined] : first;
  return boxes.map((node, i) => {
    const row = Math.floor(i / perRow);
    const inRow = Math.min(perRow, boxes.length - row * perRow);
    // rows are centred; a full one uses the whole width
    const left = (width - inRow * (box.width + box.gap) + box.gap) / 2;
    return {
      node,
      others: nodes.length - first.length,
      x: left + (i % perRow) * (box.width + box.gap),
      y: top + row * (box.height + box.gap),
    };
  });
}

function drawnNode({ node, others, x, y }: Place, language: Language): Svg {
  const words = topologyWords[language];
  const state = node?.state ?? 'planned';
  const [fill, stroke] = fills[state];
  const { also = [] } = node ?? {};
  const said = also.length > 0 ? also.map((one) => words[one]).join(', ') : words.states[state];
  const frame = { x, y, width: box.width, height: box.height, rx: 5, fill, stroke, 'stroke-width': node?.master ? 1.5 : 1 };
  const line = (dy: number, kind: string, text: string, more: Svg['attributes'] = {}) =>
    svg('text', { class: kind, x: x + 10, y: y + dy, fill: ink.quiet, ...more }, text);
  return svg(
    'g',
    { class: `node ${node?.master ? 'master' : 'worker'} ${state}` },
    svg('rect', frame),
    ...(node === undefined
      ? [line(34, 'name', words.others(others))]
      : [
          line(19, 'name', short(node.name, 16), { fill: ink.text, 'font-weight': 600 }),
          line(35, 'address', short(node.address, 19), { 'font-size': 11 }),
          ...(said === '' ? [] : [line(50, 'said', said, { 'font-size': 11 })]),
          svg(
            'title',
            {},
            [node.name, node.address, words.states[state], ...also.map((one) => words[one])].filter(Boolean).join(' · '),
          ),
        ]),
  );
}

const short = (text: string, length: number): string => (text.length > length ? `${text.slice(0, length - 1)}…` : text);

const label = (x: number, y: number, text: string, anchor = 'start'): Svg =>
  svg('text', { class: 'label', x, y, 'text-anchor': anchor, fill: ink.quiet }, text);

const wire = (x1: number, y1: number, x2: number, y2: number, isHeld = false): Svg =>
  svg('line', {
    class: isHeld ? 'wire held' : 'wire',
    x1,
    y1,
    x2,
    y2,
    stroke: isHeld ? ink.accent : ink.line,
    'stroke-width': isHeld ? 2 : 1,
  });
