import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { explainForUi } from '../../../shared/problems/problem.ts';
import type { HostFacts } from '../../../shared/model/facts.ts';
import { HostRemedy } from '../../components/host-remedy.tsx';
import { ProblemCard } from '../../components/problem-card.tsx';
import { formatByteSize } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { nodesMessages } from '../../locales/nodes.ts';
import type { HostState } from '../../store/hosts.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { useDefaultIpv6 } from './use-default-ipv6.ts';

const tones = { connecting: 'run', prompting: 'warn', connected: 'run', probed: 'ok', failed: 'bad' } as const;

/** The NIC with the node's address, or else the one of the default route. */
const findNic = ({ cards: nics, defaultRoute }: HostFacts, address: string) =>
  nics.find((nic) => nic.addresses.some((a) => a.address === address)) ?? nics.find(({ name }) => name === defaultRoute?.card);

/** The state of a host's connection in a word, and its main properties once they are known. */
export function HostChip({ node, isIpv6Invalid }: { readonly node: NodeDraft; readonly isIpv6Invalid: boolean }) {
  const { name, address, nodeAddress, nodeAddressV6 = '' } = node;
  const messages = useMessages(nodesMessages);
  const language = useLanguage();
  const host = useCluster((state) => state.hosts.get(name));
  const ipv6 = useDefaultIpv6(node);
  // the IPv6 address has no column that could show its error
  if (isIpv6Invalid) return <span className="chip bad">{messages.invalidIpv6}</span>;
  if (host === undefined) return null;
  const ipv6Address = ipv6 && (nodeAddressV6.trim() || ipv6.address);
  // 'ssh.credential-refused': the login was not tried, because another host has refused the same credentials
  const loginSkipped = host.state === 'failed' ? host.problems.find((one) => one.code === 'ssh.credential-refused') : undefined;
  if (loginSkipped !== undefined)
    return (
      <>
        <span className="chip warn">{messages.notTried}</span>
        <TruncatedText text={messages.refusedElsewhere} />
      </>
    );
  return (
    <>
      <span className={`chip ${tones[host.state]}`}>{messages.states[host.state]}</span>
      {host.state === 'failed' && (
        <TruncatedText text={host.problems.map((problem) => explainForUi(problem, language).what)[0] ?? ''} />
      )}
      {ipv6?.source === 'none' && ipv6Address === undefined && <span className="chip warn">{messages.noIpv6}</span>}
      {host.state === 'probed' && (
        <TruncatedText
          text={
            (ipv6Address === undefined ? '' : `${ipv6Address} · `) +
            messages.facts(
              shortName(host.facts.os.name),
              host.facts.cpus,
              formatByteSize(host.facts.memoryBytes, language),
              findNic(host.facts, nodeAddress === '' ? address : nodeAddress)?.name ?? '',
            )
          }
        />
      )}
    </>
  );
}

/** Text that may be cut off in its column; the tooltip has all of it. */
const TruncatedText = ({ text }: { readonly text: string }) => (
  <small className="quiet" title={text}>
    {text}
  </small>
);

/** Shortens `Debian GNU/Linux 12 (bookworm)` to Debian 12. */
const shortName = (os: string): string => os.replace(' GNU/Linux', '').replace(/ \([^)]*\)$/, '');

/** A host's facts, or why it is unreachable and what to do. */
export function HostDetails({ host, retry }: { readonly host: HostState | undefined; readonly retry: () => void }) {
  const messages = useMessages(nodesMessages);
  if (host === undefined) return <p className="quiet">{messages.neverTried}</p>;
  if (host.state === 'probed') return <Facts facts={host.facts} />;
  if (host.state !== 'failed') return <p role="status">{messages.states[host.state]}…</p>;
  return (
    <>
      <div className="problems" role="alert">
        {host.problems.map((problem) => (
          <ProblemCard key={problem.code} problem={problem} retry={retry}>
            {problem.code === 'ssh.host-key-changed' ? <HostRemedy problem={problem} onResolved={retry} /> : undefined}
          </ProblemCard>
        ))}
      </div>
    </>
  );
}

function Facts({ facts }: { readonly facts: HostFacts }) {
  const messages = useMessages(nodesMessages);
  const language = useLanguage();
  const { cards: nics } = facts;
  return (
    <dl className="host-facts">
      <dt>{messages.os}</dt>
      <dd>
        {facts.os.name} ({facts.arch})
      </dd>
      <dt>{messages.kernel}</dt>
      <dd>{facts.kernel}</dd>
      <dt>{messages.cpus}</dt>
      <dd>{facts.cpus}</dd>
      <dt>{messages.memory}</dt>
      <dd>{formatByteSize(facts.memoryBytes, language)}</dd>
      <dt>{messages.columns.hostname}</dt>
      <dd>{facts.hostname}</dd>
      <dt>{messages.nics}</dt>
      <dd>
        {nics
          .filter(({ name }) => name !== 'lo')
          .map(({ name, addresses }) => `${name} ${addresses.map((a) => `${a.address}/${a.prefix}`).join(' ')}`.trim())
          .join(', ')}
      </dd>
    </dl>
  );
}
