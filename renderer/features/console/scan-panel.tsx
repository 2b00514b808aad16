import { Button } from '@mantine/core';
import { useState } from 'react';
import type { ScanResultEvent } from '../../../shared/contract/status.ts';
import { benchmark, deviationReasons, type ScannedListener, formatExpectedValue } from '../../../shared/cluster/scan/scan.ts';
import { useAction } from '../../api/use-action.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { scanPanelMessages } from '../../locales/scan.ts';
import { commonMessages } from '../../locales/shared.ts';
import { useClusterStore } from '../../store/use-cluster.tsx';
import { adoptMessages } from '../adopt/messages.ts';

/** A row lists at most this many nodes by name. */
const maxListedHosts = 3;

/** Whether a TLS listener was unreachable (no `protocol`), or accepts outdated protocols or ciphers. */
const isWeak = ({ protocol, old: outdated }: ScannedListener): boolean => protocol === undefined || outdated.length > 0;

/** Compares the nodes with the CIS benchmark, and lists what differs. */
export function ScanPanel() {
  const messages = useMessages(scanPanelMessages);
  const { scanLead } = useMessages(adoptMessages);
  const common = useMessages(commonMessages);
  const language = useLanguage();
  const store = useClusterStore();
  const [result, setResult] = useState<ScanResultEvent | undefined>(undefined);
  const scan = useAction(async (engine, signal) => {
    setResult(undefined);
    for await (const item of engine['status.scan']({ dir: store.getState().summary.dir }, signal))
      if (item.type === 'question') store.getState().showQuestion(item.question);
      else setResult(item);
  });
  const weak = result?.listeners.filter(isWeak) ?? [];
  const unreachableCount = weak.filter(({ protocol }) => protocol === undefined).length;
  return (
    <>
      <Panel
        title={messages.title}
        headerExtra={
          <Button size="xs" variant="default" loading={scan.busy} onClick={() => scan.run()}>
            {messages.scan}
          </Button>
        }
      >
        <p className="quiet">{store.getState().summary.adopted ? scanLead(benchmark) : messages.lead(benchmark)}</p>
        {store.getState().summary.practice && <p className="quiet">{messages.practice}</p>}
        {result && (
          <p role="status">
            {messages.counts(result.recommended, result.all)}{' '}
            {result.listeners.length > 0 &&
              messages.listenerSummary(
                result.listeners.length - unreachableCount,
                result.listeners.length,
                weak.length - unreachableCount,
              )}
          </p>
        )}
        <ProblemList problems={[...scan.problems, ...(result?.unreachable ?? [])]} />
      </Panel>
      {result !== undefined && result.differing.length > 0 && (
        <TablePanel title={messages.differing} headers={messages.headers} rows={result.differing}>
          {({ id, subject, found: value, wanted: recommended, hosts }, index) => (
            <tr key={index}>
              <td className="number">{id}</td>
              <td className="long">
                <span className="mono">{subject}</span>
                <div className="quiet">{deviationReasons[id]?.[language]}</div>
              </td>
              <td className="mono long">{value}</td>
              <td className="mono long setting-value">{formatExpectedValue(recommended, language)}</td>
              <td title={hosts.join(', ')}>
                {hosts.length > maxListedHosts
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
        <TablePanel title={messages.listeners} headers={messages.listenerHeaders} rows={weak}>
          {({ host, component, port, old: outdated }) => (
            <tr key={`${host} ${port}`}>
              <td className="mono long">{host}</td>
              <td className="mono">
                {component} {port}
              </td>
              <td>{outdated.length === 0 ? messages.notReached : messages.accepts(outdated.join(', '))}</td>
            </tr>
          )}
        </TablePanel>
      )}
    </>
  );
}
