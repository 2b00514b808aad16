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

/** Summary cards: Ready nodes, the latest backup, the next certificate to expire, and the fullest etcd disk. */
export function Gauges({ status }: { readonly status: ClusterStatus }) {
  const { at, expires, etcdDisks, hosts, nodes, scheduled } = status;
  const lastBackupAt = Math.max(backedUpIn(status) ?? 0, scheduled?.latest?.at ?? 0);
  const messages = useWords(statusWords);
  const common = useWords(shared);
  const handoverLabels = useWords(after);
  const purposeLabels = useWords(purposes);
  const language = useLanguage();
  const purposeLabel = (certificate: string) => {
    const purpose = purposeOf(certificate);
    return purpose === undefined ? certificate : purposeLabels[purpose];
  };
  const [fullest] = [...etcdDisks].sort((a, b) => a.free / a.size - b.free / b.size);
  const support = supportOf(status);
  const days = expires === undefined ? 0 : daysUntil(expires.until, at);
  const space = fullest === undefined ? '' : common.disk(usedPercent(fullest), bytes(fullest.free, language));
  return (
    <div className="gauges">
      <Gauge
        name={messages.nodesReady}
        value={nodes ? messages.nodesOf(nodes.filter(({ ready }) => ready).length, hosts.length) : messages.unknown}
      >
        {support && <small className="quiet">Kubernetes {support.version}</small>}
      </Gauge>
      <Gauge name={messages.latestBackup} value={lastBackupAt === 0 ? messages.none : ago(at - lastBackupAt, language)}>
        {lastBackupAt > 0 && <small className="quiet">{moment(lastBackupAt, language)}</small>}
      </Gauge>
      {expires !== undefined && (
        <Gauge name={messages.certificates} value={handoverLabels.days(days)}>
          <Meter
            share={(Date.parse(expires.until) - at) / Math.max(1, Date.parse(expires.until) - Date.parse(expires.from))}
            tone={days < 0 ? 'bad' : days < soonDays ? 'warn' : 'ok'}
            label={`${messages.certificates}: ${handoverLabels.days(days)}`}
          />
          <small className="quiet">
            {messages.expiresFirst(purposeLabel(expires.certificate), expires.host ?? '', day(expires.until, language))}
          </small>
        </Gauge>
      )}
      {fullest !== undefined && (
        <Gauge name={messages.etcdDisk} value={space}>
          <DiskMeter free={fullest.free} size={fullest.size} label={`${messages.etcdDisk}: ${space}`} />
          <small className="quiet">{messages.fullest(fullest.host)}</small>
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
