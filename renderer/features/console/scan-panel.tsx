import { Button } from '@mantine/core';
import { useState } from 'react';
import type { Scanned } from '../../../shared/contract/status.ts';
import { benchmark, reasons, type ScannedListener, wantedWords } from '../../../shared/cluster/scan/scan.ts';
import { useAction } from '../../api/use-action.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { scanWords } from '../../locales/scan.ts';
import { shared } from '../../locales/shared.ts';
import { useClusterStore } from '../../store/use-cluster.tsx';

/** The most nodes that a row names. */
const mostNamed = 3;

const isWeak = ({ protocol, old }: ScannedListener): boolean => protocol === undefined || old.length > 0;

/** Compares the nodes with the benchmark, and lists what differs. */
export function ScanPanel() {
  const words = useWords(scanWords);
  const common = useWords(shared);
  const language = useLanguage();
  const store = useClusterStore();
  const [found, setFound] = useState<Scanned | undefined>(undefined);
  const scan = useAction(async (engine, signal) => {
    setFound(undefined);
    for await (const item of engine['status.scan']({ dir: store.getState().summary.dir }, signal))
      if (item.type === 'question') store.getState().ask(item.question);
      else setFound(item);
  });
  const weak = found?.listeners.filter(isWeak) ?? [];
  const unreached = weak.filter(({ protocol }) => protocol === undefined).length;
  return (
    <>
      <Panel
        title={words.title}
        aside={
          <Button size="xs" variant="default" loading={scan.busy} onClick={() => scan.run()}>
            {words.scan}
          </Button>
        }
      >
        <p className="quiet">{words.lead(benchmark)}</p>
        {store.getState().summary.practice && <p className="quiet">{words.practice}</p>}
        {found && (
          <p role="status">
            {words.counts(found.recommended, found.all)}{' '}
            {words.sound(found.listeners.length - unreached, found.listeners.length, weak.length - unreached)}
          </p>
        )}
        <ProblemList problems={[...scan.problems, ...(found?.unreachable ?? [])]} />
      </Panel>
      {found !== undefined && found.differing.length > 0 && (
        <TablePanel title={words.differing} heads={words.heads} rows={found.differing}>
          {({ id, subject, found: value, wanted, hosts }, index) => (
            <tr key={index}>
              <td className="number">{id}</td>
              <td className="long">
                <span className="mono">{subject}</span>
                <div className="quiet">{reasons[id]?.[language]}</div>
              </td>
              <td className="mono long">{value}</td>
              <td className="mono long setting-value">{wantedWords(wanted, language)}</td>
              <td title={hosts.join(', ')}>
                {hosts.length > mostNamed
                  ? common.hosts(hosts.length)
                  : hosts.map((host) => (
                      <div key={host} className="mono whole">
                        {host}
                      </div>
                    ))}
              </td>
            </tr>
          )}
        </TablePanel>
      )}
      {weak.length > 0 && (
        <TablePanel title={words.listeners} heads={words.listenerHeads} rows={weak}>
          {({ host, component, port, old }) => (
            <tr key={`${host} ${port}`}>
              <td className="mono long">{host}</td>
              <td className="mono">
                {component} {port}
              </td>
              <td>{old.length === 0 ? words.notReached : words.accepts(old.join(', '))}</td>
            </tr>
          )}
        </TablePanel>
      )}
    </>
  );
}
