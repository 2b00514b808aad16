import { Button } from '@mantine/core';
import { useMemo } from 'react';
import { buildConnectivityMatrix, type PairResult, resultSymbols } from '../../../shared/preflight/connectivity/matrix.ts';
import { connectivityLabels } from '../../../shared/preflight/connectivity/labels.ts';
import type { ConnectivityCheck } from '../../../shared/preflight/connectivity/check.ts';
import { Panel } from '../../components/panel.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { checksMessages } from '../../locales/checks.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import './connection-matrix.css';

const tones = { passed: '', failed: 'chip bad', untried: 'chip warn', none: 'quiet' } satisfies Record<PairResult, string>;

/** The node-to-node connectivity matrix, followed by the connections that failed or were not tested. */
export function ConnectionMatrix({
  connectivity,
  isTesting,
  onTest,
}: {
  readonly connectivity: ConnectivityCheck | 'not-tried';
  readonly isTesting: boolean;
  readonly onTest: () => void;
}) {
  const language = useLanguage();
  const messages = connectivityLabels[language];
  const { notTestedYet, testConnectivity } = useMessages(checksMessages);
  const matrix = useMemo(
    () => (connectivity === 'not-tried' ? undefined : buildConnectivityMatrix(connectivity, language)),
    [connectivity, language],
  );
  const button = (
    <Button size="xs" variant="default" loading={isTesting} onClick={onTest}>
      {testConnectivity}
    </Button>
  );
  if (matrix === undefined)
    return (
      <Panel title={messages.title} headerExtra={button}>
        <p>
          <span className="chip">{notTestedYet}</span> {messages.lead}
        </p>
      </Panel>
    );
  return (
    <>
      <div className="connection-matrix">
        <TablePanel
          title={messages.title}
          headerExtra={button}
          intro={<p className="quiet">{matrix.legend}</p>}
          headers={[messages.corner, ...matrix.columns, { right: messages.clock }]}
          rows={matrix.rows}
          getSearchText={({ from }) => from}
        >
          {({ from, cells, clock }) => (
            <tr key={from}>
              <td className="mono">{from}</td>
              {cells.map((result, index) => (
                <td key={matrix.columns[index]}>
                  <span className={tones[result]} role="img" aria-label={messages.results[result]}>
                    {resultSymbols[result]}
                  </span>
                </td>
              ))}
              <td className="right number">{clock}</td>
            </tr>
          )}
        </TablePanel>
      </div>
      {matrix.details.length > 0 && (
        <TablePanel title={messages.details} headers={messages.headers} rows={matrix.details}>
          {([from, to, what, result], index) => (
            <tr key={index}>
              <td className="mono whole">{from}</td>
              <td className="mono">{to}</td>
              <td className="whole">{what}</td>
              <td>{result}</td>
            </tr>
          )}
        </TablePanel>
      )}
    </>
  );
}
