import { Button, Menu, Modal, Textarea } from '@mantine/core';
import { useMemo, useState } from 'react';
import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { importText, importWorkbook, listTooLarge, refused, type WorkbookSheet } from '../../../shared/spec/import/nodes.ts';
import { isEmpty, type Imported } from '../../../shared/spec/import/rows.ts';
import { limits } from '../../../shared/model/limits.ts';
import type { FileKind } from '../../../shared/problems/file-kinds.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { useAction } from '../../api/use-action.ts';
import { useChooseFile } from '../../components/choose-file.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { saveBytes } from '../../components/save-file.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { nodesWords } from '../../locales/nodes.ts';
import { shared } from '../../locales/shared.ts';
import { useClusterStore } from '../../store/use-cluster.tsx';
import { decodeFile } from '../../../shared/spec/import/decode-file.ts';
import { ImportPreview } from './import-preview.tsx';

/** What was given: text that can be edited, and how a file had it encoded; a workbook's sheets; or a file that is neither. */
export type Given =
  | { readonly text: string; readonly encoding?: string }
  | { readonly sheets: readonly WorkbookSheet[] }
  | { readonly refused: FileKind };

interface Props {
  readonly taken: readonly NodeDraft[];
  readonly add: (imported: Imported) => void;
  /** What the dialog shows; it is closed without it. */
  readonly given: Given | undefined;
  readonly give: (given: Given | undefined) => void;
}

function importGiven(given: Given, taken: readonly NodeDraft[]): Imported {
  if ('refused' in given) return refused(given.refused);
  return 'sheets' in given ? importWorkbook(given.sheets, taken) : importText(given.text, taken);
}

/** Imports nodes from pasted text, a file, or a workbook that the customer has filled in, with a preview. */
export function ImportNodes({ taken, add, given, give: setGiven }: Props) {
  const words = useWords(nodesWords);
  const common = useWords(shared);
  const language = useLanguage();
  const store = useClusterStore();
  const [withSettings, setWithSettings] = useState(true);
  const close = () => setGiven(undefined);
  const found = useMemo(() => importGiven(given ?? { text: '' }, taken), [given, taken]);
  const imported = withSettings ? found : { ...found, settings: [] };
  const template = useAction(async (engine, signal) => {
    const { name, content } = await engine['documents.nodeTemplate']({ language }, signal);
    saveBytes(name, [content]);
  });
  const open = useAction(async (engine, signal, file: File) => {
    if (file.size > limits.fileBytes) throw new ProblemError(listTooLarge(file.size));
    const content = await file.arrayBuffer();
    const decoded = decodeFile(new Uint8Array(content));
    if ('isWorkbook' in decoded) setGiven(await engine['documents.readNodes']({ content: base64(content) }, signal));
    else setGiven(decoded);
  });
  const put = useAction(async (engine, signal) => {
    const { dir } = store.getState().summary;
    for (const { name, value } of imported.secrets) await engine['secrets.set']({ dir, name, value }, signal);
    add(imported);
    close();
  });
  const accept = '.xlsx,.csv,.tsv,.txt,.ini,.yaml,.yml,.json,.cfg,.conf';
  const { choose, input } = useChooseFile({ label: words.importFile, accept, take: open.run });
  const count = imported.nodes.length;
  const isBlank = given !== undefined && 'text' in given && given.text.trim() === '';
  return (
    <>
      <Menu position="bottom-end">
        <Menu.Target>
          <Button variant="default" size="xs" loading={open.busy || template.busy}>
            {words.importMenu}
          </Button>
        </Menu.Target>
        <Menu.Dropdown>
          <Menu.Item onClick={() => setGiven({ text: '' })}>{words.importText}</Menu.Item>
          <Menu.Item onClick={choose}>{words.importFile}</Menu.Item>
          <Menu.Item onClick={() => template.run()}>{words.template}</Menu.Item>
        </Menu.Dropdown>
      </Menu>
      {input}
      <ProblemList problems={[...open.problems, ...template.problems]} />
      <Modal
        opened={given !== undefined}
        onClose={close}
        title={words.importTitle}
        size="xl"
        closeButtonProps={{ 'aria-label': common.close }}
      >
        <div className="importing">
          <p className="quiet">{words.importLead}</p>
          {given !== undefined && 'text' in given && (
            <Textarea
              label={words.importLabel}
              description={given.encoding === 'GB18030' ? words.importEncoding : undefined}
              rows={6}
              value={given.text}
              spellCheck={false}
              data-autofocus
              onChange={(event) => setGiven({ text: event.currentTarget.value })}
            />
          )}
          {!isBlank && <ImportPreview imported={found} withSettings={withSettings} takeSettings={setWithSettings} />}
          <ProblemList problems={put.problems} />
          <div className="dialog-actions">
            {imported.secrets.length > 0 && <span className="quiet">{words.importSecrets(imported.secrets.length)}</span>}
            <Button variant="default" onClick={close}>
              {common.cancel}
            </Button>
            <Button disabled={isBlank || isEmpty(imported)} loading={put.busy} onClick={() => put.run()}>
              {words.importDo(count)}
            </Button>
          </div>
        </div>
      </Modal>
    </>
  );
}

function base64(buffer: ArrayBuffer): string {
  let binary = '';
  for (const byte of new Uint8Array(buffer)) binary += String.fromCharCode(byte);
  return btoa(binary);
}
