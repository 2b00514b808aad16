import type { Language } from '../../model/language.ts';
import type { DrawnCluster, DrawnNode, DrawnState } from './cluster.ts';
import { type Svg, svg } from './svg.ts';
import { topologyMessages } from './messages.ts';

const box = { width: 128, height: 58, gap: 14 };
const perRow = 7;
/** The maximum number of masters, and of workers, to draw. */
const maxBoxes = 14;
const margin = 12;
const width = perRow * (box.width + box.gap) - box.gap + 2 * margin;
const middle = width / 2;
/** The box that shows the API endpoint's address. */
const endpointBox = { top: 32, width: 220, height: 30 };
/** Where the first row of hosts begins. */
const hostsTop = 96;
/** The CSS class of a host's status line. */
const captionClass = 'said';

/** The colours for documents. In the UI, the style sheet overrides them by class. */
export const palette = { text: '#17212c', muted: '#556372', line: '#8a97a6', accent: '#0f5d78' } as const;
const fills: Readonly<Record<DrawnState, readonly [fill: string, stroke: string]>> = {
  good: ['#ffffff', '#1c7445'],
  busy: ['#e4edfb', '#1d5fbf'],
  bad: ['#fdeae8', '#b3261e'],
  unknown: ['#fdf0d8', '#8a5300'],
  planned: ['#ffffff', palette.line],
};
export const fonts = "Inter, 'Segoe UI', 'PingFang SC', 'Microsoft YaHei', 'Noto Sans CJK SC', sans-serif";

/** Draws a cluster with its state: clients, the API endpoint, its load balancer hosts, masters, etcd hosts, workers and networks. */
export function drawTopology(cluster: DrawnCluster, language: Language): Svg {
  const msg = topologyMessages[language];
  const { endpoint, pods, services, endpointHosts = [] } = cluster;
  const {
    masters = [],
    etcdHosts = [],
    workers = [],
  } = Object.groupBy(cluster.nodes, ({ master, etcd }) => (master ? 'masters' : etcd ? 'etcdHosts' : 'workers'));
  const mastersTop = hostsTop + (endpointHosts.length === 0 ? 0 : rowsHeight(endpointHosts.length) + 26);
  const etcdTop = mastersTop + rowsHeight(masters.length) + 22;
  const workersTop = etcdTop + (etcdHosts.length === 0 ? 0 : rowsHeight(etcdHosts.length) + 22);
  const bottom = workersTop + rowsHeight(workers.length);
  const networks = [
    ...(pods === undefined ? [] : [`${msg.pods} ${pods}`]),
    ...(services === undefined ? [] : [`${msg.services} ${services}`]),
  ].join('   ·   ');
  const [drawnMasters, drawnWorkers] = [layOutNodes(masters, mastersTop), layOutNodes(workers, workersTop)];
  const drawnEndpointHosts = layOutNodes(endpointHosts, hostsTop);
  const firstRow = (boxes: readonly PlacedBox[]): PlacedBox[] => boxes.filter(({ y }) => y === boxes[0]?.y);
  const drawnEtcdHosts = layOutNodes(etcdHosts, etcdTop);
  const connect = (upper: readonly PlacedBox[], lower: readonly PlacedBox[]): Svg[] =>
    upper.flatMap((host) =>
      firstRow(lower).map(({ x, y }) => connector(host.x + box.width / 2, host.y + box.height, x + box.width / 2, y)),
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
    svg('title', {}, msg.title(masters.length, etcdHosts.length, workers.length, endpoint)),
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
    label(middle, 16, msg.clients, 'middle'),
    connector(middle, 22, middle, endpointBox.top),
    ...firstRow([...drawnEndpointHosts, ...drawnMasters]).map((placed) =>
      connector(middle, endpointBox.top + endpointBox.height, placed.x + box.width / 2, placed.y),
    ),
    ...connect(drawnEndpointHosts, drawnMasters),
    ...connect(drawnMasters, drawnEtcdHosts),
    svg(
      'g',
      { class: endpoint === '' ? 'vip missing' : 'vip' },
      svg('rect', {
        x: middle - endpointBox.width / 2,
        y: endpointBox.top,
        width: endpointBox.width,
        height: endpointBox.height,
        rx: endpointBox.height / 2,
        fill: '#e3f0f4',
        stroke: palette.accent,
      }),
      svg(
        'text',
        { x: middle, y: endpointBox.top + 20, 'text-anchor': 'middle', 'font-weight': 600, fill: palette.accent },
        endpoint === '' ? msg.noAddress : endpoint,
      ),
    ),
    ...[...drawnEndpointHosts, ...drawnMasters, ...drawnEtcdHosts, ...drawnWorkers].map((placed) => drawNode(placed, language)),
  );
}

interface PlacedBox {
  /** Undefined for the box that summarises the omitted nodes. */
  readonly node: DrawnNode | undefined;
  readonly omittedCount: number;
  readonly x: number;
  readonly y: number;
}

const rowsHeight = (nodes: number): number => Math.ceil(Math.min(nodes, maxBoxes) / perRow) * (box.height + box.gap);

/** Lays out the nodes. If there are too many, those that need attention come first. */
function layOutNodes(nodes: readonly DrawnNode[], top: number): PlacedBox[] {
  const isFine = ({ state }: DrawnNode) => state === 'good' || state === 'planned';
  const isTruncated = nodes.length > maxBoxes;
  const shown = isTruncated ? [...nodes.filter((node) => !isFine(node)), ...nodes.filter(isFine)].slice(0, maxBoxes - 1) : nodes;
  const boxes: readonly (DrawnNode | undefined)[] = isTruncated ? [...shown, undefined] : shown;
  return boxes.map((node, i) => {
    const row = Math.floor(i / perRow);
    const inRow = Math.min(perRow, boxes.length - row * perRow);
    // rows are centred; a full one uses the whole width
    const left = (width - inRow * (box.width + box.gap) + box.gap) / 2;
    return {
      node,
      omittedCount: nodes.length - shown.length,
      x: left + (i % perRow) * (box.width + box.gap),
      y: top + row * (box.height + box.gap),
    };
  });
}

function drawNode({ node, omittedCount, x, y }: PlacedBox, language: Language): Svg {
  const msg = topologyMessages[language];
  const state = node?.state ?? 'planned';
  const [fill, stroke] = fills[state];
  const { addressV6 = '' } = node ?? {};
  const caption = msg.states[state];
  const frame = { x, y, width: box.width, height: box.height, rx: 5, fill, stroke, 'stroke-width': node?.master ? 1.5 : 1 };
  const line = (dy: number, className: string, text: string, attributes: Svg['attributes'] = {}) =>
    svg('text', { class: className, x: x + 10, y: y + dy, fill: palette.muted, ...attributes }, text);
  return svg(
    'g',
    { class: `node ${node?.master ? 'master' : 'worker'} ${state}` },
    svg('rect', frame),
    ...(node === undefined
      ? [line(34, 'name', msg.others(omittedCount))]
      : [
          line(19, 'name', truncate(node.name, node.etcd ? 11 : 16), { fill: palette.text, 'font-weight': 600 }),
          ...(node.etcd ? [line(19, 'address', 'etcd', { x: x + box.width - 8, 'text-anchor': 'end', 'font-size': 11 })] : []),
          line(35, 'address', truncate(node.address, 19), { 'font-size': 11 }),
          ...(caption === '' ? [] : [line(50, captionClass, caption, { 'font-size': 11 })]),
          // the last line is the caption's if there is one; the tooltip always has the whole address
          ...(caption !== '' || addressV6 === '' ? [] : [line(50, 'address', truncateStart(addressV6, 18), { 'font-size': 11 })]),
          svg('title', {}, [node.name, node.address, addressV6, msg.states[state]].filter(Boolean).join(' · ')),
        ]),
  );
}

const truncate = (text: string, length: number): string => (text.length > length ? `${text.slice(0, length - 1)}…` : text);

/** Keeps the end, where the IPv6 addresses of one subnet differ. */
const truncateStart = (text: string, length: number): string => (text.length > length ? `…${text.slice(1 - length)}` : text);

const label = (x: number, y: number, text: string, anchor = 'start'): Svg =>
  svg('text', { class: 'label', x, y, 'text-anchor': anchor, fill: palette.muted }, text);

const connector = (x1: number, y1: number, x2: number, y2: number): Svg =>
  svg('line', {
    class: 'wire',
    x1,
    y1,
    x2,
    y2,
    stroke: palette.line,
    'stroke-width': 1,
  });
