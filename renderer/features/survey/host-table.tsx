import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import type { HostFacts } from '../../../shared/model/facts.ts';
import { explainForUi } from '../../../shared/problems/problem.ts';
import {
  listExternalNics,
  listDataDisks,
  findPotentialConflicts,
  type PotentialConflict,
} from '../../../shared/reports/survey/host.ts';
import { surveyMessages } from '../../../shared/reports/survey/messages.ts';
import { toSearchText } from '../../components/filter.ts';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { DiskMeter, usedPercent } from '../../components/meter.tsx';
import { formatByteSize, formatCount } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import { nodesMessages } from '../../locales/nodes.ts';
import { surveyPageMessages } from '../../locales/survey.ts';
import type { Hosts, HostState } from '../../store/hosts.ts';
import { formatRoles } from '../../../shared/spec/draft/row-roles.ts';

/** The maximum number of mount points that are shown; the exported reports list all of them. */
const maxDisks = 3;
/** The maximum clock skew that is shown as correct. */
const maxSkewMs = 500;

/** A table of the facts that the survey (a read-only probe) gathered from each host. `uid` is this cluster's uid. */
export function HostTable({
  nodes,
  hosts,
  uid,
}: {
  readonly nodes: readonly NodeDraft[];
  readonly hosts: Hosts;
  readonly uid: string;
}) {
  const messages = useMessages(surveyPageMessages);
  const { visibleRows, filter, showMore } = useLongList(nodes, {
    limit: nodes.length,
    getSearchText: ({ name, address }) => toSearchText([name, address, hosts.get(name)]),
  });
  const headers = [
    ...[messages.host, messages.system, messages.kernel, messages.resources, messages.disks, messages.nics, messages.clock],
    messages.otherSoftware,
  ];
  return (
    <Panel title={messages.hosts} headerExtra={filter} flush>
      <div className="surveyed" tabIndex={0} role="region" aria-label={messages.hosts}>
        <table className="plain">
          <thead>
            <tr>
              {headers.map((head) => (
                <th key={head} scope="col">
                  {head}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {visibleRows.map((node) => (
              <Row key={node.key} node={node} host={hosts.get(node.name)} uid={uid} />
            ))}
          </tbody>
        </table>
      </div>
      {showMore}
    </Panel>
  );
}

function Row({ node, host, uid }: { readonly node: NodeDraft; readonly host: HostState | undefined; readonly uid: string }) {
  return (
    <tr>
      <th scope="row">
        <span className="mono">{node.name}</span>
        <small>
          <span className="mono">{node.address}</span> {formatRoles(node.roles)}
        </small>
      </th>
      {host?.state === 'probed' ? <FactCells facts={host.facts} uid={uid} /> : <NoFactsCell host={host} />}
    </tr>
  );
}

function NoFactsCell({ host }: { readonly host: HostState | undefined }) {
  const language = useLanguage();
  const { states } = useMessages(nodesMessages);
  const { notChecked } = surveyMessages[language];
  const [problem] = host?.state === 'failed' ? host.problems : [];
  return (
    <td colSpan={7} className="quiet">
      {problem ? explainForUi(problem, language).what : host === undefined ? notChecked : states[host.state]}
    </td>
  );
}

const conflictChipClasses: Readonly<Record<PotentialConflict['what'], string>> = {
  firewall: 'bad',
  runtime: 'warn',
  selinux: 'warn',
  swap: '',
  // the host belongs to another cluster
  cluster: 'bad',
  // files of an earlier installation
  leftovers: 'bad',
};

function FactCells({ facts, uid }: { readonly facts: HostFacts; readonly uid: string }) {
  const common = useMessages(commonMessages);
  const messages = useMessages(surveyPageMessages);
  const language = useLanguage();
  const { describeConflict: conflictLabel } = surveyMessages[language];
  // software and settings on the host that may conflict with a cluster
  const conflicts = findPotentialConflicts(facts, uid);
  const { skewMs } = facts;
  return (
    <>
      <td>
        {facts.os.name}
        <small>{facts.arch}</small>
      </td>
      <td>
        <span className="mono">{facts.kernel}</span>
        <small>cgroup {facts.cgroup}</small>
      </td>
      <td className="number">
        {messages.cpus(formatCount(facts.cpus, language))}
        <small>{formatByteSize(facts.memoryBytes, language)}</small>
      </td>
      <td className="number">
        {listDataDisks(facts)
          .slice(0, maxDisks)
          .map(({ path, freeBytes, sizeBytes }) => (
            <div key={path}>
              <span className="mono">{path}</span>
              <DiskMeter free={freeBytes} size={sizeBytes} label={path} />
              <small>{common.disk(usedPercent({ free: freeBytes, size: sizeBytes }), formatByteSize(freeBytes, language))}</small>
            </div>
          ))}
      </td>
      <td>
        {listExternalNics(facts).map(({ name, addresses }) => (
          <div key={name}>
            <span className="mono">{name}</span>
            {addresses.map(({ address, prefix }) => (
              <small key={address} className="mono">
                {address}/{prefix}
              </small>
            ))}
          </div>
        ))}
      </td>
      <td className="number">
        {Math.abs(skewMs) < maxSkewMs ? (
          messages.clockCorrect
        ) : (
          <span className="chip warn">{`${skewMs > 0 ? '+' : '−'}${formatCount(Math.round(Math.abs(skewMs) / 100) / 10, language)} s`}</span>
        )}
      </td>
      <td>
        {conflicts.length === 0 ? (
          <span className="quiet">{messages.nothing}</span>
        ) : (
          <ul className="occupants">
            {conflicts.map((item) => (
              <li key={conflictLabel(item)} className={`chip ${conflictChipClasses[item.what]}`}>
                {conflictLabel(item)}
              </li>
            ))}
          </ul>
        )}
        {!conflicts.some(({ what }) => what === 'selinux') && <small>{messages.selinuxOff}</small>}
      </td>
    </>
  );
}
