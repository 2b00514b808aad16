import type { ReactNode } from 'react';
import { backedUpIn, type ClusterStatus, supportOf } from '../../../shared/cluster/status.ts';
import { purposeOf } from '../../../shared/cluster/certificates/purpose.ts';
import { DiskMeter, Meter, usedPercent } from '../../components/meter.tsx';
import { after } from '../../locales/after.ts';
import { soonDays } from '../../components/hand-over-tables.tsx';
import { ago, bytes, day, daysUntil, moment } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { purposes } from '../../locales/purposes.ts';
import { shared } from '../../locales/shared.ts';
import { statusWords } from '../../locales/status.ts';

/** The cluster in figures: its nodes, its latest backup, the first certificate to expire, and the fullest disk of etcd. */
export function Gauges({ status }: { readonly status: ClusterStatus }) {
  const { at, expires, etcdDisks, hosts, nodes, scheduled } = status;
  const backedUp = Math.max(backedUpIn(status) ?? 0, scheduled?.latest?.at ?? 0);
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
  const support = supportOf(status);
  const days = expires === undefined ? 0 : daysUntil(expires.until, at);
  const space = fullest === undefined ? '' : common.disk(usedPercent(fullest), bytes(fullest.free, language));
  return (
    <div className="gauges">
      <Gauge
        name={words.nodesReady}
        value={nodes ? words.nodesOf(nodes.filter(({ ready }) => ready).length, hosts.length) : words.unknown}
      >
        {support && <small className="quiet">Kubernetes {support.version}</small>}
      </Gauge>
      <Gauge name={words.latestBackup} value={backedUp === 0 ? words.none : ago(at - backedUp, language)}>
        {backedUp > 0 && <small className="quiet">{moment(backedUp, language)}</small>}
      </Gauge>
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
  <div className="gauge panel">
    <span className="quiet">{name}</span>
    <strong className="number">{value}</strong>
    {children}
  </div>
);
