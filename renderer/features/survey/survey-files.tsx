import { Button } from '@mantine/core';
import { formatInventory } from '../../../shared/needs/inventory.ts';
import { surveyMarkdown, surveySheets, type ProbeResult, type SurveyData } from '../../../shared/reports/survey/document.ts';
import type { Survey } from '../../../shared/reports/survey/survey.ts';
import { useAction } from '../../api/use-action.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { saveBytes, saveText } from '../../components/save-file.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { surveyPageMessages } from '../../locales/survey.ts';
import type { HostState } from '../../store/hosts.ts';
import { useClusterStore } from '../../store/use-cluster.tsx';

/** Buttons that save the results of a survey (a read-only probe of the hosts): the inventory for a bundle build, and reports. */
export function SurveyFiles({ survey, disabled }: { readonly survey: Survey; readonly disabled: boolean }) {
  const messages = useMessages(surveyPageMessages);
  const language = useLanguage();
  const store = useClusterStore();
  const collectResults = (): SurveyData => {
    const { draft, summary, hosts } = store.getState();
    const probeResults = new Map([...hosts].map(([name, host]) => [name, toProbeResult(host)]));
    return { ...survey, site: summary.name, cluster: summary.uid, nodes: draft.nodes, probeResults };
  };
  const { inventory } = survey;
  const { name } = store.getState().summary;
  const saveWorkbook = useAction(async (engine, signal) => {
    const sheets = surveySheets(collectResults(), language);
    const workbook = await engine['documents.workbook']({ name: `${name}-survey`, sheets }, signal);
    saveBytes(workbook.name, [workbook.content]);
  });
  return (
    <Panel title={messages.saveResults}>
      <div className="stack">
        <div className="buttons">
          <Button
            size="xs"
            variant="default"
            disabled={disabled || inventory === undefined}
            onClick={() => {
              if (inventory) saveText(`${name}-inventory.json`, 'application/json', formatInventory(inventory));
            }}
          >
            {messages.inventory}
          </Button>
          <Button size="xs" variant="default" disabled={disabled} loading={saveWorkbook.busy} onClick={() => saveWorkbook.run()}>
            {messages.excel}
          </Button>
          <Button
            size="xs"
            variant="default"
            disabled={disabled}
            onClick={() => saveText(`${name}-survey.md`, 'text/markdown', surveyMarkdown(collectResults(), language))}
          >
            {messages.markdown}
          </Button>
        </div>
        <small className="quiet">{messages.inventoryHint}</small>
        <ProblemList problems={saveWorkbook.problems} />
      </div>
    </Panel>
  );
}

const toProbeResult = (host: HostState): ProbeResult =>
  host.state === 'probed' ? { facts: host.facts } : host.state === 'failed' ? { problems: host.problems } : {};
