import type { ReactNode } from 'react';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { purposeOf } from '../../../shared/cluster/certificates/purpose.ts';
import { DiskMeter, Meter, usedPercent } from '../../components/meter.tsx';
import { after } from '../../locales/after.ts';
import { soonDays } from '../../components/hand-over-tables.tsx';
import { bytes, day, daysUntil } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { purposes } from '../../locales/purposes.ts';
import { shared } from '../../locales/shared.ts';
import { statusWords } from '../../locales/status.ts';

/** The time that is left until the first certificate expires, and how full the fullest disk of etcd is. */
export function Gauges({ status: { at, expires, etcdDisks } }: { readonly status: ClusterStatus }) {
  const words = useWords(statusWords);
  const common = useWords(shared);
  const named = useWords(after);
  const purpose = useWords(purposes);
  const language = useLanguage();
  const nameOf = (certificate: string) => {
    const of = purposeOf(certificate);
    return of === undefined ? certificate : purpose[of];
  };
  const [fullest] = [...etcdDisks].sort((a, b) => a.free / a.size - b.free / b.size);
  if (expires === undefined && fullest === undefined) return null;
  const days = expires === undefined ? 0 : daysUntil(expires.until, at);
  const space = fullest === undefined ? '' : common.disk(usedPercent(fullest), bytes(fullest.free, language));
  return (
    <div className="gauges">
      {expires !== undefined && (
        <Gauge name={words.certificates} value={named.days(days)}>
          <Meter
            share={(Date.parse(expires.until) - at) / Math.max(1, Date.parse(expires.until) - Date.parse(expires.from))}
            tone={days < 0 ? 'bad' : days < soonDays ? 'warn' : 'ok'}
            label={`${words.certificates}: ${named.days(days)}`}
          />
          <small className="quiet">
            {words.expiresFirst(nameOf(expires.certificate), expires.host ?? '', day(expires.until, language))}
          </small>
        </Gauge>
      )}
      {fullest !== undefined && (
        <Gauge name={words.etcdDisk} value={space}>
          <DiskMeter free={fullest.free} size={fullest.size} label={`${words.etcdDisk}: ${space}`} />
          <small className="quiet">{words.fullest(fullest.host)}</small>
        </Gauge>
      )}
    </div>
  );
}

const Gauge = ({ name, value, children }: { readonly name: string; readonly value: string; readonly children: ReactNode }) => (
  <div className="gauge">
    <span className="quiet">{name}</span>
    <strong className="number">{value}</strong>
    {children}
  </div>
);
