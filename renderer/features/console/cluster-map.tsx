import { memo, type ReactNode, useMemo } from 'react';
import type { HealthFinding } from '../../../shared/cluster/health-report.ts';
import { alarmsOf, type ClusterStatus, endpointHostStatuses } from '../../../shared/cluster/status.ts';
import { explainForUi } from '../../../shared/problems/problem.ts';
import { normalizeInput } from '../../../shared/spec/draft/normalize.ts';
import { endpointHostTypeOfHost } from '../../../shared/spec/endpoint-hosts.ts';
import { Icon } from '../../components/icon.tsx';
import { consoleMessages } from '../../locales/console.ts';
import { formatNameList } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { overviewMessages } from '../../locales/overview.ts';
import { statusPageMessages } from '../../locales/status.ts';
import { routeToHash } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { showFindings } from './findings.tsx';
import { buildMapModel, type MapHost, type MapModel, toneOf } from './map-model.ts';
import { isExpectedToRun, severityTones, type Tone } from './tones.ts';

/** With more masters their cards wrap, and no line can lead to each. */
const maxMastersInRow = 5;

/** The picture of a cluster: the endpoint, the control plane, the network and the workers, each with its faults. */
export const ClusterMap = memo(function ClusterMap({
  status,
  isStale,
}: {
  readonly status: ClusterStatus;
  readonly isStale: boolean;
}) {
  const { map } = useMessages(overviewMessages);
  const model = useMemo(() => buildMapModel(status, isStale), [status, isStale]);
  const { masters, etcdHosts, parts } = model;
  const title = etcdHosts.length > 0 ? map.controlPlane : map.masters;
  const [healthy = 0, unknown = 0] = ['healthy', 'unknown'].map((one) => status.etcd.filter(({ state }) => state === one).length);
  return (
    <section className="panel cluster-map" aria-label={map.title}>
      <Endpoint status={status} findings={parts.endpoint} />
      <EndpointHosts status={status} byHost={model.byHost} />
      <div className="plane" role="group" aria-label={title}>
        <div className={masters.length > maxMastersInRow ? 'hosts wrapped' : 'hosts fan'}>
          {masters.map((host) => (
            <div key={host.name} className="branch">
              <HostCard host={host} holdsVip={status.vip?.holders.includes(host.name) === true}>
                <ControlPlaneParts host={host.name} status={status} />
              </HostCard>
            </div>
          ))}
        </div>
        {etcdHosts.length > 0 && (
          <div className="hosts members">
            {etcdHosts.map((host) => (
              <HostCard key={host.name} host={host}>
                <ControlPlaneParts host={host.name} status={status} />
              </HostCard>
            ))}
          </div>
        )}
        <div className="etcd" role="group" aria-label="etcd">
          <span className="name">
            <Icon name="database" /> {title}{' '}
            <span className="quiet">
              {map.members(healthy, status.etcd.length)}
              {unknown > 0 && map.unknownMembers(unknown)}
            </span>
          </span>
          <Faults findings={parts.etcd} />
        </div>
      </div>
      <div className={`link ${toneOf(parts.network)}`}>
        {parts.network.length > 0 && (
          <div className={`card ${toneOf(parts.network)}`} role="group" aria-label={map.network}>
            <span className="name">{map.network}</span>
            <Faults findings={parts.network} limit={3} />
          </div>
        )}
      </div>
      {/* only the API says whether an adopted cluster has workers */}
      {(!status.adopted || status.nodes || model.workers.length > 0) && (
        <Workers model={model} isCounted={status.nodes !== undefined} />
      )}
      {parts.cluster.length > 0 && (
        <div className={`band ${toneOf(parts.cluster)}`} role="group" aria-label={map.cluster}>
          <span className="name">{map.cluster}</span>
          <Faults findings={parts.cluster} />
        </div>
      )}
    </section>
  );
});

function Endpoint({ status, findings }: { readonly status: ClusterStatus; readonly findings: readonly HealthFinding[] }) {
  const { map } = useMessages(overviewMessages);
  const { heldByNone } = useMessages(statusPageMessages);
  // prefer the last applied spec: the draft may have unapplied edits
  const applied = useCluster(({ record, draft }) =>
    record
      ? `${record.spec.endpoint.address}:${record.spec.endpoint.port}`
      : `${normalizeInput(draft.endpoint.address)}:${normalizeInput(draft.endpoint.port) || '6443'}`,
  );
  const address = status.adopted?.endpoint.replace('https://', '') ?? applied;
  return (
    <div className={`card endpoint ${toneOf(findings)}`} role="group" aria-label={map.endpoint}>
      <span className="name">
        <Icon name="globe" /> {map.endpoint} <span className="mono">{address}</span>
      </span>
      {status.vip?.holders.length === 0 && isExpectedToRun(status) && (
        <small className="quiet">
          {map.vip} {heldByNone}
        </small>
      )}
      <Faults findings={findings} />
    </div>
  );
}

/** The dedicated load balancers, if there are any. */
function EndpointHosts({ status, byHost }: { readonly status: ClusterStatus } & Pick<MapModel, 'byHost'>) {
  const { map } = useMessages(overviewMessages);
  const language = useLanguage();
  const hosts = endpointHostStatuses(status);
  if (hosts.length === 0) return null;
  return (
    <div className="hosts fan joined">
      {hosts.map((one) => (
        <div key={one.host} className="branch">
          <div className={`card ${toneOf(byHost.get(one.host) ?? [])}`} role="group" aria-label={one.host}>
            <span className="name">
              <span className="mono">{one.host}</span>
              {status.vip?.holders.includes(one.host) && <span className="vip">{map.vip}</span>}
            </span>
            <small className="quiet">{endpointHostTypeOfHost(one.host).labels.status(one)[language]}</small>
            <Faults findings={byHost.get(one.host) ?? []} />
          </div>
        </div>
      ))}
    </div>
  );
}

function HostCard({
  host,
  holdsVip = false,
  children,
}: {
  readonly host: MapHost;
  readonly holdsVip?: boolean;
  readonly children?: ReactNode;
}) {
  const { map } = useMessages(overviewMessages);
  const { states, cordoned } = useMessages(consoleMessages).nodes;
  const dir = useCluster(({ summary }) => summary.dir);
  const { name, address, state, isCordoned, tone, findings } = host;
  return (
    <div className={`card host ${tone}`} role="group" aria-label={name}>
      <span className="name">
        <span className={`dot ${tone}`} />
        <a className="mono" title={name} href={routeToHash({ page: 'cluster', dir, step: 'node-status', node: name })}>
          {name}
        </a>
        {holdsVip && <span className="vip">{map.vip}</span>}
      </span>
      <small className="pair quiet">
        <span className="mono">{address}</span>
        <span>{isCordoned ? `${states[state]} · ${cordoned}` : states[state]}</span>
      </small>
      {children}
      <Faults findings={findings} />
    </div>
  );
}

/** A host's API server and etcd member, as far as it has them. */
function ControlPlaneParts({ host, status }: { readonly host: string; readonly status: ClusterStatus }) {
  const messages = useMessages(statusPageMessages);
  const api = status.apiServers.find((one) => one.host === host)?.state;
  const member = status.etcd.find((one) => one.host === host);
  const alarms = member ? alarmsOf(member) : [];
  const isLeader = member?.state === 'healthy' && member.leads;
  const part = (name: string, isGood: boolean, isUnknown: boolean, text: string) => (
    <small className="pair">
      <span>{name}</span>
      <span className={isGood || isUnknown || !isExpectedToRun(status) ? 'quiet' : 'fails'}>
        {isUnknown ? messages.unknown : text}
      </span>
    </small>
  );
  return (
    <div className="parts">
      {api && part(messages.apiServer, api === 'answers', api === 'unknown', messages.apis[api])}
      {member &&
        part(
          'etcd',
          member.state === 'healthy',
          member.state === 'unknown',
          alarms.length > 0 ? messages.alarm(alarms.join(', ')) : isLeader ? messages.leader : messages.members[member.state],
        )}
    </div>
  );
}

/** Few workers have a card each. Many have a square each, and cards for those that need attention. */
function Workers({
  model: { workers, featured, unlisted },
  isCounted,
}: {
  readonly model: MapModel;
  readonly isCounted: boolean;
}) {
  const { map } = useMessages(overviewMessages);
  const { states } = useMessages(consoleMessages).nodes;
  const dir = useCluster(({ summary }) => summary.dir);
  const ready = workers.filter(({ state }) => state === 'ready').length;
  return (
    <div className="pool" role="group" aria-label={map.workers}>
      <span className="name">
        <Icon name="server" /> {workers.length === 0 ? map.noWorkers : map.workers}
        {workers.length > 0 && <span className="quiet">{isCounted ? map.ready(ready, workers.length) : workers.length}</span>}
        {unlisted > 0 && <a href={routeToHash({ page: 'cluster', dir, step: 'node-status' })}>{map.moreHosts(unlisted)}</a>}
      </span>
      {featured.length > 0 && (
        <div className="hosts wrapped">
          {featured.map((host) => (
            <HostCard key={host.name} host={host} />
          ))}
        </div>
      )}
      {featured.length < workers.length && (
        // for the pointer only: the cards, the count and the Nodes page say the same
        <div className={workers.length > 100 ? 'squares dense' : 'squares'} aria-hidden>
          {workers.map(({ name, tone, state }) => (
            <Square key={name} dir={dir} name={name} tone={tone} state={states[state]} />
          ))}
        </div>
      )}
    </div>
  );
}

const Square = memo(function Square(props: {
  readonly dir: string;
  readonly name: string;
  readonly tone: Tone;
  readonly state: string;
}) {
  const { dir, name, tone, state } = props;
  const href = routeToHash({ page: 'cluster', dir, step: 'node-status', node: name });
  return <a className={tone} href={href} title={`${name}: ${state}`} tabIndex={-1} />;
});

/** The titles of the first faults, which lead to their details. */
function Faults({ findings, limit = 2 }: { readonly findings: readonly HealthFinding[]; readonly limit?: number }) {
  const { map } = useMessages(overviewMessages);
  const language = useLanguage();
  const names = (hosts: readonly string[]) => formatNameList(hosts, language, 3);
  const faults = findings.map(({ severity, problem, path }) => ({
    tone: severityTones[severity],
    title: explainForUi(problem, language).what,
    route: path && `${names(path.from)} → ${names(path.to)} · ${path.traffic}`,
  }));
  const distinct = [...new Map(faults.map((fault) => [`${fault.title} ${fault.route ?? ''}`, fault]))];
  return (
    <>
      {distinct.slice(0, limit).map(([key, { tone, title, route }]) => (
        <button key={key} type="button" className={`fault ${tone}`} onClick={showFindings}>
          {title}
          {route !== undefined && <span className="mono">{route}</span>}
        </button>
      ))}
      {distinct.length > limit && <small className="quiet">{map.moreFindings(distinct.length - limit)}</small>}
    </>
  );
}
