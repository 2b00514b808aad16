import { Button, Checkbox } from '@mantine/core';
import { useState } from 'react';
import { needsAttention } from '../../../shared/cluster/certificates/inventory.ts';
import type { Output } from '../../../shared/contract/engine-api.ts';
import { useAction } from '../../api/use-action.ts';
import { Purpose } from '../../components/certificate-purpose.tsx';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Loading } from '../../components/states.tsx';
import { after } from '../../locales/after.ts';
import { soonDays } from '../../components/hand-over-tables.tsx';
import { clusterWords } from '../../locales/cluster.ts';
import { day, daysUntil, moment } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { useClusterStore } from '../../store/use-cluster.tsx';

type CertificateListing = Extract<Output<'certificates.list'>, { type: 'certificates' }>;

/** The default of `barque certs list --within`. */
const warningDays = 30;

/** The certificates on the nodes, which are read on request, and the button to renew them. */
export function CertificatesPanel({
  dir,
  looked: onLoaded,
  renew,
}: {
  readonly dir: string;
  /** Called with whether there is an unfinished renewal. */
  readonly looked: (unfinished: boolean) => void;
  /** Undefined if the CA keys were erased. */
  readonly renew: (() => void) | undefined;
}) {
  const messages = useWords(clusterWords);
  const language = useLanguage();
  const store = useClusterStore();
  const [listing, setListing] = useState<CertificateListing | undefined>(undefined);
  const load = useAction(async (engine, signal) => {
    for await (const item of engine['certificates.list']({ dir }, signal)) {
      if (item.type === 'question') store.getState().ask(item.question);
      else {
        setListing(item);
        onLoaded(item.unfinished !== undefined);
      }
    }
  });
  return (
    <Panel
      title={messages.onNodes}
      aside={
        <span className="buttons">
          <Button size="xs" variant="default" loading={load.busy} onClick={() => load.run()}>
            {listing === undefined ? messages.check : messages.checkAgain}
          </Button>
          {listing?.unfinished === undefined && renew !== undefined && (
            <Button size="xs" variant="default" onClick={renew}>
              {messages.renew}
            </Button>
          )}
        </span>
      }
      flush={listing !== undefined}
    >
      {listing === undefined &&
        (load.busy ? <Loading what={messages.checking} /> : <p className="quiet">{messages.onNodesLead}</p>)}
      <ProblemList problems={[...load.problems, ...(listing?.unreachable ?? [])]} />
      {listing?.unfinished !== undefined && (
        <div className="banner warn" role="status">
          {messages.unfinished(moment(listing.unfinished, language))}
        </div>
      )}
      {listing !== undefined && <NodeCertificates certificates={listing.certificates} />}
    </Panel>
  );
}

function NodeCertificates({ certificates }: Pick<CertificateListing, 'certificates'>) {
  const messages = useWords(clusterWords);
  const handoverLabels = useWords(after);
  const language = useLanguage();
  const [now] = useState(() => Date.now());
  const [onlyFlagged, setOnlyFlagged] = useState(false);
  const flagged = certificates.filter((entry) => needsAttention(entry, now, warningDays));
  const { shown: visibleRows, filter, more: showMore } = useLongList(onlyFlagged ? flagged : certificates);
  return (
    <>
      <div className="buttons note">
        <span className={`chip ${flagged.length > 0 ? 'warn' : 'ok'}`} role="status">
          {flagged.length > 0 ? messages.attention(flagged.length) : messages.noProblems}
        </span>
        {flagged.length > 0 && (
          <Checkbox
            size="xs"
            label={messages.onlyAttention}
            checked={onlyFlagged}
            onChange={(event) => setOnlyFlagged(event.currentTarget.checked)}
          />
        )}
        {filter}
      </div>
      <table className="plain">
        <thead>
          <tr>
            <th>{messages.path}</th>
            <th>{handoverLabels.host}</th>
            <th>{handoverLabels.validUntil}</th>
            <th aria-label={messages.attention(flagged.length)} />
            <th>{messages.comparison}</th>
          </tr>
        </thead>
        <tbody>
          {visibleRows.map((entry) => {
            const { host, path, name = path, match, certificate } = entry;
            const days = certificate === undefined ? undefined : daysUntil(certificate.notAfter, now);
            const isMismatch = match === 'other' || match === 'missing' || match === 'unreadable';
            return (
              <tr key={`${host ?? ''} ${path}`}>
                <td>
                  <Purpose name={name} path={path} />
                </td>
                <td className="mono whole">{host ?? '–'}</td>
                <td className="number">{certificate === undefined ? '–' : day(certificate.notAfter, language)}</td>
                <td>
                  {days !== undefined && (
                    <span className={`chip ${days < 0 ? 'bad' : days < soonDays ? 'warn' : ''}`}>
                      {handoverLabels.days(days)}
                    </span>
                  )}
                </td>
                <td>
                  {isMismatch ? <span className="chip bad">{messages.match[match]}</span> : messages.match[match]}
                  {certificate !== undefined && certificate.length !== 'as-specified' && (
                    <span className="chip warn">{messages.length[certificate.length]}</span>
                  )}
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
      {showMore}
    </>
  );
}
