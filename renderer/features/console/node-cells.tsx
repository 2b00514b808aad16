import type { HostStatus } from '../../../shared/cluster/status.ts';
import { DiskMeter, Meter, usedPercent } from '../../components/meter.tsx';
import { consoleWords } from '../../locales/console.ts';
import { bytes } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { Mark } from './mark.tsx';
import { type NodeRow, nodeTones } from './node-rows.ts';

type Usage = HostStatus['usage'];

export function NodeStateMark({ row: { state, isCordoned } }: { readonly row: NodeRow }) {
  const words = useWords(consoleWords).nodes;
  return (
    <>
      <Mark as={nodeTones[state]}>{words.states[state]}</Mark> {isCordoned && <Mark as="warn">{words.cordoned}</Mark>}
    </>
  );
}

export function Load({ usage }: { readonly usage: Usage }) {
  const words = useWords(consoleWords).nodes;
  if (usage === undefined) return '–';
  const text = words.load(usage.load.toFixed(2), usage.cpus);
  return (
    <>
      <span className="number">{text}</span>
      <Meter
        share={usage.load / Math.max(1, usage.cpus)}
        tone={usage.load > usage.cpus ? 'warn' : 'ok'}
        label={`${words.cpu}: ${text}`}
      />
    </>
  );
}

/** How much of a host's memory or disk is used. */
export function Used({ usage, of }: { readonly usage: Usage; readonly of: 'memory' | 'disk' }) {
  const words = useWords(consoleWords).nodes;
  const language = useLanguage();
  const space = usage?.[of];
  if (space === undefined) return '–';
  const text = words.used(usedPercent(space), bytes(space.size, language));
  return (
    <>
      <span className="number">{text}</span>
      <DiskMeter {...space} label={`${words[of]}: ${text}`} />
    </>
  );
}
