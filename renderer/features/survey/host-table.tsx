import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import type { HostFacts } from '../../../shared/model/facts.ts';
import { explainInWindow } from '../../../shared/problems/problem.ts';
import { nicsOf, disksOf, occupantsOf, type Occupant } from '../../../shared/reports/survey/host.ts';
import { surveyWords } from '../../../shared/reports/survey/words.ts';
import { textIn } from '../../components/filter.ts';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { DiskMeter, usedPercent } from '../../components/meter.tsx';
import { bytes, number } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { shared } from '../../locales/shared.ts';
import { nodesWords } from '../../locales/nodes.ts';
import { surveyText } from '../../locales/survey.ts';
import type { Hosts, HostState } from '../../store/hosts.ts';

/** The maximum number of mount points that are shown; the documents have all of them. */
const maxDisks = 3;
/** The maximum clock skew that is shown as correct. */
const maxSkewMs = 500;

/** Every host of the survey with its facts. */
export function HostTable({
  nodes,
  hosts,
  uid,
}: {
  readonly nodes: readonly NodeDraft[];
  readonly hosts: Hosts;
  readonly uid: string;
}) {
  const messages = useWords(surveyText);
  const {
    shown: visibleRows,
    filter,
    more: showMore,
  } = useLongList(nodes, {
    first: nodes.length,
    textOf: ({ name, address }) => textIn([name, address, hosts.get(name)]),
  });
  const headers = [
    ...[messages.host, messages.system, messages.kernel, messages.resources, messages.disks, messages.nics, messages.clock],
    messages.occupants,
  ];
  return (
    <Panel title={messages.hosts} aside={filter} flush>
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
  const { roles } = useWords(nodesWords);
  return (
    <tr>
      <th scope="row">
        <span className="mono">{node.name}</span>
        <small>
          <span className="mono">{node.address}</span> {roles[node.roles]}
        </small>
      </th>
      {host?.state === 'known' ? <Cells facts={host.facts} uid={uid} /> : <Missing host={host} />}
    </tr>
  );
}

function Missing({ host }: { readonly host: HostState | undefined }) {
  const language = useLanguage();
  const { states } = useWords(nodesWords);
  const { notSeen } = surveyWords[language];
  const [problem] = host?.state === 'failed' ? host.problems : [];
  return (
    <td colSpan={7} className="quiet">
      {problem ? explainInWindow(problem, language).what : host === undefined ? notSeen : states[host.state]}
    </td>
  );
}

const tones: Readonly<Record<Occupant['what'], string>> = {
  firewall: 'bad',
  runtime: 'warn',
  selinux: 'warn',
  swap: '',
  cluster: 'bad',
  leftovers: 'bad',
};

function Cells({ facts, uid }: { readonly facts: HostFacts; readonly uid: string }) {
  const common = useWords(shared);
  const messages = useWords(surveyText);
  const language = useLanguage();
  const { occupant } = surveyWords[language];
  const occupants = occupantsOf(facts, uid);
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
        {messages.cpus(number(facts.cpus, language))}
        <small>{bytes(facts.memoryBytes, language)}</small>
      </td>
      <td className="number">
        {disksOf(facts)
          .slice(0, maxDisks)
          .map(({ path, freeBytes, sizeBytes }) => (
            <div key={path}>
              <span className="mono">{path}</span>
              <DiskMeter free={freeBytes} size={sizeBytes} label={path} />
              <small>{common.disk(usedPercent({ free: freeBytes, size: sizeBytes }), bytes(freeBytes, language))}</small>
            </div>
          ))}
      </td>
      <td>
        {nicsOf(facts).map(({ name, addresses }) => (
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
          <span className="chip warn">{`${skewMs > 0 ? '+' : '−'}${number(Math.round(Math.abs(skewMs) / 100) / 10, language)} s`}</span>
        )}
      </td>
      <td>
        {occupants.length === 0 ? (
          <span className="quiet">{messages.nothing}</span>
        ) : (
          <ul className="occupants">
            {occupants.map((item) => (
              <li key={occupant(item)} className={`chip ${tones[item.what]}`}>
                {occupant(item)}
              </li>
            ))}
          </ul>
        )}
        {!occupants.some(({ what }) => what === 'selinux') && <small>{messages.selinuxOff}</small>}
      </td>
    </>
  );
}
