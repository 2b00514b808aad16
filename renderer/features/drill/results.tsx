import { Button } from '@mantine/core';
import { hasPassed } from '../../../shared/operations/drill/verdict.ts';
import { drillJson, drillSummary, faultRow, findingLines } from '../../../shared/reports/drill/record.ts';
import { timelineOf } from '../../../shared/reports/drill/timeline.ts';
import { drillWords } from '../../../shared/reports/drill/words.ts';
import { drillPage } from '../../../shared/reports/drill/report.ts';
import type { Made } from '../../../shared/reports/local-time.ts';
import { saveText } from '../../components/save-file.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { elementOf } from '../../components/topology.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { hashOf } from '../../router/route.ts';
import { useReadable, useRun } from '../deploy/use-run.ts';
import { drillPageWords } from './words.ts';

const localTimestamp = (at: number): Made => ({ at, offset: -new Date(at).getTimezoneOffset() });

/** What a drill has measured: a row and a timeline for each fault. */
export function DrillResults({ dir, id }: { readonly dir: string; readonly id: string }) {
  const messages = useWords(drillPageWords);
  const language = useLanguage();
  const run = useReadable(useRun(dir, id).store);
  const { faults = [], status, cluster } = run;
  if (status === 'not-started') return null;
  const timestamp = localTimestamp(run.at);
  return (
    <>
      <TablePanel
        title={messages.latest}
        aside={
          <>
            <Button size="xs" variant="default" component="a" href={hashOf({ page: 'cluster', dir, run: id })}>
              {messages.toRun}
            </Button>
            <Button
              size="xs"
              variant="default"
              onClick={() => saveText(`${cluster}-drill.${language}.html`, 'text/html', drillPage(run, timestamp, language))}
            >
              {messages.save}
            </Button>
            <Button
              size="xs"
              variant="default"
              onClick={() => saveText(`${cluster}-drill.json`, 'application/json', drillJson(run))}
            >
              {messages.saveJson}
            </Button>
          </>
        }
        before={[drillSummary(run, timestamp, language), ...findingLines(run, language)].map((line) => (
          <p key={line} className="note">
            {line}
          </p>
        ))}
        heads={Object.values(drillWords[language].columns)}
        rows={faults}
      >
        {(fault) => {
          const { result, ...cells } = faultRow(fault, language);
          return (
            <tr key={fault.fault}>
              {Object.entries(cells).map(([column, text]) => (
                <td key={column}>{text}</td>
              ))}
              <td>
                <span className={`chip ${hasPassed(fault) ? 'ok' : 'bad'}`}>{result}</span>
              </td>
            </tr>
          );
        }}
      </TablePanel>
      <div className="stack drill-timelines">{faults.map((fault, index) => elementOf(timelineOf(fault, language), index))}</div>
    </>
  );
}
