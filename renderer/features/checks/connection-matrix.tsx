import { Button } from '@mantine/core';
import { useMemo } from 'react';
import { matrixOf, type PairResult, signs } from '../../../shared/preflight/connectivity/matrix.ts';
import { connectivityWords } from '../../../shared/preflight/connectivity/words.ts';
import type { ConnectivityCheck } from '../../../shared/preflight/connectivity/check.ts';
import { Panel } from '../../components/panel.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { checksWords } from '../../locales/checks.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import './connection-matrix.css';

const tones = { passed: '', failed: 'chip bad', untried: 'chip warn', none: 'quiet' } satisfies Record<PairResult, string>;

/** The node-to-node connectivity matrix, followed by the connections that failed or were not tested. */
export function ConnectionMatrix({
  xray: connectivity,
  trying: isTesting,
  tryNow: onTest,
}: {
  readonly xray: ConnectivityCheck | 'not-tried';
  readonly trying: boolean;
  readonly tryNow: () => void;
}) {
  const language = useLanguage();
  const messages = connectivityWords[language];
  const { notTriedYet, tryConnections } = useWords(checksWords);
  const matrix = useMemo(
    () => (connectivity === 'not-tried' ? undefined : matrixOf(connectivity, language)),
    [connectivity, language],
  );
  const button = (
    <Button size="xs" variant="default" loading={isTesting} onClick={onTest}>
      {tryConnections}
    </Button>
  );
  if (matrix === undefined)
    return (
      <Panel title={messages.title} aside={button}>
        <p>
          <span className="chip">{notTriedYet}</span> {messages.lead}
        </p>
      </Panel>
    );
  return (
    <>
      <div className="connection-matrix">
        <TablePanel
          title={messages.title}
          aside={button}
          before={<p className="quiet">{matrix.legend}</p>}
          heads={[messages.corner, ...matrix.columns, { right: messages.clock }]}
          rows={matrix.rows}
          textOf={({ from }) => from}
        >
          {({ from, cells, clock }) => (
            <tr key={from}>
              <td className="mono">{from}</td>
              {cells.map((result, index) => (
                <td key={matrix.columns[index]}>
                  <span className={tones[result]} role="img" aria-label={messages.results[result]}>
                    {signs[result]}
                  </span>
                </td>
              ))}
              <td className="right number">{clock}</td>
            </tr>
          )}
        </TablePanel>
      </div>
      {matrix.details.length > 0 && (
        <TablePanel title={messages.details} heads={messages.heads} rows={matrix.details}>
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
