import type { Language } from '../../model/language.ts';
import { probeName } from '../../model/probe-names.ts';
import { inSeconds, isOverBudget } from '../../operations/drill/verdict.ts';
import { longestOutage, type Outage } from '../../operations/run/availability.ts';
import type { FaultResult } from '../../operations/run/fault-result.ts';
import { faultLabels } from '../../plan/resources/fault.ts';
import { fonts, palette } from '../topology/drawing.ts';
import { type Svg, svg } from '../topology/svg.ts';
import { drillMessages } from './messages.ts';

const width = 900;
/** The text on its right must also fit in bold DejaVu Sans, the widest of the fallback fonts. */
const plot = { left: 200, right: 716, top: 34 };
const row = { height: 18, bar: 10 };
const colours = { fault: '#e4edfb', ok: '#bfe3cd', errors: '#e9a23b', outage: '#b3261e' } as const;

/** Draws one fault of a failover drill: a row per availability probe, with its outages and failed requests over time. */
export function drawTimeline(result: FaultResult, language: Language): Svg {
  const msg = drillMessages[language];
  const { injectedAt, healedAt, endedAt, probes } = result;
  const length = Math.max(1000, endedAt - injectedAt);
  const timeToX = (at: number) =>
    plot.left + Math.round((plot.right - plot.left) * Math.min(1, Math.max(0, (at - injectedAt) / length)));
  const bottom = plot.top + probes.length * row.height;
  const text = (x: number, y: number, content: string, attributes: Svg['attributes'] = {}) =>
    svg('text', { x, y, fill: palette.text, ...attributes }, content);
  const span = ({ from, to }: Outage, y: number, height: number, fill: string) =>
    svg('rect', { x: timeToX(from), y, width: Math.max(2, timeToX(to) - timeToX(from)), height, fill });
  const tick = 1000 * ([1, 2, 5, 10, 30, 60, 120].find((seconds) => length / seconds <= 10_000) ?? Math.ceil(length / 10_000));
  const ticks = Array.from({ length: Math.floor(length / tick) + 1 }, (_, index) => index * tick);
  const heading = msg.heading(faultLabels[result.fault][language], result.host);
  return svg(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      viewBox: `0 0 ${width} ${bottom + 26}`,
      role: 'img',
      'font-family': fonts,
      'font-size': 12,
    },
    svg('title', {}, heading),
    svg('rect', { x: 0, y: 0, width, height: bottom + 26, fill: '#ffffff' }),
    text(8, 20, heading, { 'font-weight': 600, 'font-size': 13 }),
    ...(['fault', 'errors', 'outage'] as const).flatMap((kind, index) => {
      const x = [440, 510, 665][index] ?? 0;
      return [
        svg('rect', { x, y: 11, width: 14, height: row.bar, fill: colours[kind] }),
        text(x + 19, 20, msg.legend[kind], { fill: palette.muted }),
      ];
    }),
    // `result.from`: the node that sent the probes
    text(plot.right + 12, 20, msg.sentFrom(result.from.slice(0, 12)), { fill: palette.muted }),
    span({ from: injectedAt, to: healedAt }, plot.top - 4, bottom - plot.top + 4, colours.fault),
    ...probes.flatMap((probe, index) => {
      const y = plot.top + index * row.height;
      const outage = `${msg.seconds(inSeconds(longestOutage(probe)))}  ·  ${msg.failed(probe.failed, probe.sent)}`;
      return [
        text(8, y + 9, probeName(probe.probe, language).slice(0, 30)),
        span({ from: injectedAt, to: endedAt }, y, row.bar, colours.ok),
        ...probe.errors.map((one) => span(one, y, row.bar, colours.errors)),
        ...probe.outages.map((one) => span(one, y, row.bar, colours.outage)),
        text(plot.right + 12, y + 9, outage, isOverBudget(probe) ? { fill: colours.outage, 'font-weight': 600 } : {}),
      ];
    }),
    ...ticks.flatMap((ms) => {
      const x = timeToX(injectedAt + ms);
      return [
        svg('line', { x1: x, x2: x, y1: bottom, y2: bottom + 4, stroke: palette.line }),
        text(x, bottom + 17, `${ms / 1000} s`, { fill: palette.muted, 'text-anchor': 'middle' }),
      ];
    }),
  );
}
