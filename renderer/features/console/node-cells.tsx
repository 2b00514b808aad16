import type { HostStatus } from '../../../shared/cluster/status.ts';
import { spaceTone, type Tone, usedPercent } from '../../components/meter.tsx';
import { consoleMessages } from '../../locales/console.ts';
import { formatByteSize } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { StatusLabel } from './status-label.tsx';
import { type NodeRow, nodeTones } from './node-rows.ts';
import { severityTones } from './tones.ts';

type Usage = HostStatus['usage'];

export function NodeStateLabel({ row: { state, isCordoned, findings } }: { readonly row: NodeRow }) {
  const messages = useMessages(consoleMessages).nodes;
  return (
    <>
      {state === 'ready' && findings === undefined && <span className="ready-dot" />}
      <StatusLabel tone={nodeTones[state]}>{messages.states[state]}</StatusLabel>{' '}
      {isCordoned && <StatusLabel tone="warn">{messages.cordoned}</StatusLabel>}{' '}
      {findings && <StatusLabel tone={severityTones[findings.severity]}>{messages.findings(findings.count)}</StatusLabel>}
    </>
  );
}

export function CpuLoad({ usage }: { readonly usage: Usage }) {
  const messages = useMessages(consoleMessages).nodes;
  if (usage === undefined) return '–';
  return (
    <UsageBar share={usage.load / Math.max(1, usage.cpus)} tone={usage.load > usage.cpus ? 'warn' : 'ok'}>
      {messages.load(usage.load.toFixed(2), usage.cpus)}
    </UsageBar>
  );
}

/** How much of a host's memory or disk is used. */
export function ResourceUsage({ usage, resource }: { readonly usage: Usage; readonly resource: 'memory' | 'disk' }) {
  const messages = useMessages(consoleMessages).nodes;
  const language = useLanguage();
  const space = usage?.[resource];
  if (space === undefined) return '–';
  return (
    <UsageBar share={usedPercent(space) / 100} tone={spaceTone(space)}>
      {messages.used(usedPercent(space), formatByteSize(space.size, language))}
    </UsageBar>
  );
}

/** A number with a bar as its background: a `meter` has four more elements, and the table may have 1,500 of them. */
const UsageBar = ({ share, tone, children }: { readonly share: number; readonly tone: Tone; readonly children: string }) => (
  <span className={`number usage ${tone}`} style={{ backgroundSize: `${Math.min(100, Math.round(100 * share))}% 4px, 100% 4px` }}>
    {children}
  </span>
);
