import { Button, Menu, Modal, Select, Textarea } from '@mantine/core';
import { useMemo, useState } from 'react';
import {
  importText,
  importWorkbook,
  listTooLarge,
  rejectedImport,
  type ImportOptions,
  type WorkbookSheet,
} from '../../../shared/spec/import/nodes.ts';
import { isEmptyImport, type HostTable, type ImportedHostList } from '../../../shared/spec/import/rows.ts';
import { limits } from '../../../shared/model/limits.ts';
import type { FileKind } from '../../../shared/problems/file-kinds.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { useAction } from '../../api/use-action.ts';
import { useChooseFile } from '../../components/choose-file.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { saveBytes } from '../../components/save-file.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { nodesMessages } from '../../locales/nodes.ts';
import { commonMessages } from '../../locales/shared.ts';
import { goTo } from '../../router/use-route.tsx';
import { useClusterStore } from '../../store/use-cluster.tsx';
import { decodeFile } from '../../../shared/spec/import/decode-file.ts';
import { ImportPreview } from './import-preview.tsx';

/** The input of an import: editable text with the encoding of its file, a workbook's sheets, or an unsupported file's kind. */
export type ImportSource =
  | { readonly text: string; readonly encoding?: string }
  | { readonly sheets: readonly WorkbookSheet[] }
  | { readonly refused: FileKind };

interface Props {
  readonly table: HostTable;
  readonly add: (imported: ImportedHostList) => void;
  /** The dialog is open while this is set. */
  readonly source: ImportSource | undefined;
  readonly onSourceChange: (source: ImportSource | undefined) => void;
}

function importFromSource(source: ImportSource, options: ImportOptions): ImportedHostList {
  if ('refused' in source) return rejectedImport(source.refused);
  return 'sheets' in source ? importWorkbook(source.sheets, options) : importText(source.text, options);
}

/** Imports nodes from pasted text, a file, or a workbook that the customer has filled in, with a preview. */
export function ImportNodes({ table, add, source, onSourceChange }: Props) {
  const messages = useMessages(nodesMessages);
  const common = useMessages(commonMessages);
  const language = useLanguage();
  const store = useClusterStore();
  const [withSettings, setWithSettings] = useState(!store.getState().summary.stands);
  const [choice, setChoice] = useState<{ readonly source: ImportSource | undefined; readonly position: number }>();
  const addressColumn = choice?.source === source ? choice?.position : undefined;
  const close = () => onSourceChange(undefined);
  const parsed = useMemo(
    () => importFromSource(source ?? { text: '' }, { table, addressColumn }),
    [source, table, addressColumn],
  );
  const { addressColumns } = parsed;
  const imported = withSettings ? parsed : { ...parsed, settings: [] };
  const template = useAction(async (engine, signal) => {
    const { name, content } = await engine['documents.nodeTemplate']({ language }, signal);
    saveBytes(name, [content]);
  });
  const openFile = useAction(async (engine, signal, file: File) => {
    if (file.size > limits.fileBytes) throw new ProblemError(listTooLarge(file.size));
    const content = await file.arrayBuffer();
    const decoded = decodeFile(new Uint8Array(content));
    if ('isWorkbook' in decoded) onSourceChange(await engine['documents.readNodes']({ content: toBase64(content) }, signal));
    else onSourceChange(decoded);
  });
  const applyImport = useAction(async (engine, signal) => {
    const { dir } = store.getState().summary;
    for (const { name, value } of imported.secrets) await engine['secrets.set']({ dir, name, value }, signal);
    add(imported);
    close();
  });
  const specText = parsed.kind === 'barque' && source !== undefined && 'text' in source ? source.text : undefined;
  const openSpec = useAction(async (engine, signal, text: string) => {
    const { flush, reload, summary } = store.getState();
    await flush();
    const { dir } = await engine['clusters.openSpec']({ text, into: summary.dir }, signal);
    await reload();
    close();
    goTo({ page: 'cluster', dir, step: 'nodes' });
  });
  const accept = '.xlsx,.csv,.tsv,.txt,.ini,.yaml,.yml,.json,.cfg,.conf';
  const { choose, input } = useChooseFile({ label: messages.importFile, accept, onFile: openFile.run });
  const count = imported.nodes.length;
  const isBlank = source !== undefined && 'text' in source && source.text.trim() === '';
  return (
    <>
      <Menu position="bottom-end">
        <Menu.Target>
          <Button variant="default" size="xs" loading={openFile.busy || template.busy}>
            {messages.importMenu}
          </Button>
        </Menu.Target>
        <Menu.Dropdown>
          <Menu.Item onClick={() => onSourceChange({ text: '' })}>{messages.importText}</Menu.Item>
          <Menu.Item onClick={choose}>{messages.importFile}</Menu.Item>
          <Menu.Item onClick={() => template.run()}>{messages.template}</Menu.Item>
        </Menu.Dropdown>
      </Menu>
      {input}
      <ProblemList problems={[...openFile.problems, ...template.problems]} />
      <Modal opened={source !== undefined} onClose={close} title={messages.importTitle} size="xl">
        <div className="importing">
          <p className="quiet">{messages.importLead}</p>
          {source !== undefined && 'text' in source && (
            <Textarea
              label={messages.importLabel}
              description={source.encoding === 'GB18030' ? messages.importEncoding : undefined}
              rows={6}
              value={source.text}
              spellCheck={false}
              data-autofocus
              onChange={(event) => onSourceChange({ text: event.currentTarget.value })}
            />
          )}
          {addressColumns && (
            <Select
              label={messages.importAddressColumn}
              withAsterisk={addressColumns.isInDoubt}
              value={addressColumns.used === undefined ? null : String(addressColumns.used)}
              data={addressColumns.all.map(({ position, header }) => ({ value: String(position), label: header }))}
              onChange={(value) => value !== null && setChoice({ source, position: Number(value) })}
            />
          )}
          {specText !== undefined && <p>{messages.importSpec}</p>}
          {!isBlank && specText === undefined && (
            <ImportPreview imported={parsed} withSettings={withSettings} onWithSettingsChange={setWithSettings} />
          )}
          <ProblemList problems={[...applyImport.problems, ...openSpec.problems]} />
          <div className="dialog-actions">
            {imported.secrets.length > 0 && <span className="quiet">{messages.importSecrets(imported.secrets.length)}</span>}
            <Button variant="default" onClick={close}>
              {common.cancel}
            </Button>
            {specText !== undefined ? (
              <Button loading={openSpec.busy} onClick={() => openSpec.run(specText)}>
                {messages.openSpec}
              </Button>
            ) : (
              <Button
                disabled={isBlank || isEmptyImport(imported) || addressColumns?.isInDoubt === true}
                loading={applyImport.busy}
                onClick={() => applyImport.run()}
              >
                {messages.importSubmit(count)}
              </Button>
            )}
          </div>
        </div>
      </Modal>
    </>
  );
}

function toBase64(buffer: ArrayBuffer): string {
  let binary = '';
  for (const byte of new Uint8Array(buffer)) binary += String.fromCharCode(byte);
  return btoa(binary);
}
