import { Button } from '@mantine/core';
import { useState } from 'react';
import type { Engine } from '../../api/engine.tsx';
import { useAction } from '../../api/use-action.ts';
import { useCall } from '../../api/use-call.ts';
import { Markdown } from '../../components/markdown.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { saveText } from '../../components/save-file.ts';
import { Loading } from '../../components/states.tsx';
import { handoverMessages } from '../../locales/handover.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { useCluster } from '../../store/use-cluster.tsx';
import { printPage } from './print-page.ts';
import { localUtcOffset } from '../../locales/format.ts';

/**
 * The handover report, with buttons to print and save it. Generating it runs a health check and writes the report files.
 * @param cacheKey the report is regenerated when this changes
 */
export function ReportPanel({ cacheKey, onWritten }: { readonly cacheKey: string; readonly onWritten: () => void }) {
  const messages = useMessages(handoverMessages);
  const language = useLanguage();
  const { dir, name } = useCluster((state) => state.summary);
  const generate = async (engine: Engine, signal: AbortSignal): Promise<string> => {
    const { report } = await engine['handOver.summary']({ dir, language, utcOffset: localUtcOffset() }, signal);
    onWritten();
    return report;
  };
  const key = `${dir} ${language} ${cacheKey}`;
  const [initialReport, refetch] = useCall(key, generate);
  const [latestReport, setLatestReport] = useState<{ readonly key: string; readonly report: string }>();
  const report =
    latestReport?.key === key ? latestReport.report : initialReport.state === 'answered' ? initialReport.answer : undefined;
  const exportReport = useAction(async (engine, signal, format: 'md' | 'html' | 'print') => {
    setLatestReport({ key, report: await generate(engine, signal) });
    const file = `report.${language}.${format === 'md' ? 'md' : 'html'}`;
    let binary = '';
    for await (const { content } of engine['handOver.read']({ dir, file }, signal)) binary += atob(content);
    const text = new TextDecoder().decode(Uint8Array.from(binary, (character) => character.charCodeAt(0)));
    if (format === 'print') printPage(text);
    else saveText(`${name}-report.${format}`, format === 'md' ? 'text/markdown' : 'text/html', text);
  });
  const labels = { print: messages.print, html: messages.saveAsHtml, md: messages.saveAsMarkdown };
  return (
    <Panel
      title={messages.report}
      headerExtra={
        <div className="buttons">
          {(['print', 'html', 'md'] as const).map((format) => (
            <Button
              key={format}
              size="xs"
              variant="default"
              disabled={exportReport.busy}
              onClick={() => exportReport.run(format)}
            >
              {labels[format]}
            </Button>
          ))}
        </div>
      }
    >
      <ProblemList problems={exportReport.problems} />
      {initialReport.state === 'failed' && <ProblemList problems={initialReport.problems} retry={refetch} />}
      {(initialReport.state === 'loading' || exportReport.busy) && <Loading label={messages.checking} />}
      {report !== undefined && (
        <div className="report">
          <Markdown text={report} />
        </div>
      )}
    </Panel>
  );
}
