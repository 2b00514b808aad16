import { Button } from '@mantine/core';
import { hasPassed } from '../../../shared/operations/drill/verdict.ts';
import { drillJson, drillSummary, faultRow, findingLines } from '../../../shared/reports/drill/record.ts';
import { drawTimeline } from '../../../shared/reports/drill/timeline.ts';
import { drillMessages } from '../../../shared/reports/drill/messages.ts';
import { drillPage } from '../../../shared/reports/drill/report.ts';
import type { DocumentTime } from '../../../shared/reports/local-time.ts';
import { saveText } from '../../components/save-file.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { renderSvg } from '../../components/topology.tsx';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { routeToHash } from '../../router/route.ts';
import { useThrottledRun, useRun } from '../run/use-run.ts';
import { drillPageMessages } from './words.ts';

const localTimestamp = (at: number): DocumentTime => ({ at, offset: -new Date(at).getTimezoneOffset() });

/** The results of a drill (a failover test): a table row and a timeline for each injected fault. */
export function DrillResults({ dir, id }: { readonly dir: string; readonly id: string }) {
  const messages = useMessages(drillPageMessages);
  const language = useLanguage();
  const run = useThrottledRun(useRun(dir, id).store);
  const { faults = [], status, cluster } = run;
  if (status === 'not-started') return null;
  const timestamp = localTimestamp(run.at);
  return (
    <>
      <TablePanel
        title={messages.latest}
        headerExtra={
          <>
            <Button size="xs" variant="default" component="a" href={routeToHash({ page: 'cluster', dir, run: id })}>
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
        intro={[drillSummary(run, timestamp, language), ...findingLines(run, language)].map((line) => (
          <p key={line} className="note">
            {line}
          </p>
        ))}
        headers={Object.values(drillMessages[language].columns)}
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
      <div className="stack drill-timelines">{faults.map((fault, index) => renderSvg(drawTimeline(fault, language), index))}</div>
    </>
  );
}
