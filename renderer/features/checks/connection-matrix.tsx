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

/** Every node to every node, and below it what failed or was not tried. */
export function ConnectionMatrix({
  xray,
  trying,
  tryNow,
}: {
  readonly xray: ConnectivityCheck | 'not-tried';
  readonly trying: boolean;
  readonly tryNow: () => void;
}) {
  const language = useLanguage();
  const words = connectivityWords[language];
  const { notTriedYet, tryConnections } = useWords(checksWords);
  const matrix = useMemo(() => (xray === 'not-tried' ? undefined : matrixOf(xray, language)), [xray, language]);
  const button = (
    <Button size="xs" variant="default" loading={trying} onClick={tryNow}>
      {tryConnections}
    </Button>
  );
  if (matrix === undefined)
    return (
      <Panel title={words.title} aside={button}>
        <p>
          <span className="chip">{notTriedYet}</span> {words.lead}
        </p>
      </Panel>
    );
  return (
    <>
      <div className="connection-matrix">
        <TablePanel
          title={words.title}
          aside={button}
          before={<p className="quiet">{matrix.legend}</p>}
          heads={[words.corner, ...matrix.columns, { right: words.clock }]}
          rows={matrix.rows}
          textOf={({ from }) => from}
        >
          {({ from, cells, clock }) => (
            <tr key={from}>
              <td className="mono">{from}</td>
              {cells.map((result, at) => (
                <td key={matrix.columns[at]}>
                  <span className={tones[result]} role="img" aria-label={words.results[result]}>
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
        <TablePanel title={words.details} heads={words.heads} rows={matrix.details}>
          {([from, to, what, result], at) => (
            <tr key={at}>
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
