import { Button, type ButtonProps, Modal, TextInput } from '@mantine/core';
import { type ReactNode, useState, type SubmitEvent } from 'react';
import type { Output } from '../../shared/contract/engine-api.ts';
import { useCall } from '../api/use-call.ts';
import { formatByteSize } from '../locales/format.ts';
import { useLanguage, useMessages } from '../locales/language.tsx';
import { commonMessages } from '../locales/shared.ts';
import { useLongList } from './long-list.tsx';
import { QueryResult } from './states.tsx';

type Entry = Output<'application.folder'>['entries'][number];
/** What the picker selects. A workspace is a directory; a bundle is a directory or a file. */
export type PickerTarget = 'bundle' | 'workspace' | 'folder' | 'file';

const icons: Readonly<Record<Entry['kind'], string>> = { folder: '▸', file: '·', bundle: '◆', workspace: '◆' };
const isFile = ({ kind, size }: Entry) => kind === 'file' || (kind === 'bundle' && size > 0);
/** Whether a click selects the entry. A click on any other directory opens it. */
const isSelectable = (entry: Entry, target: PickerTarget) =>
  target === 'file' ? isFile(entry) : target !== 'folder' && entry.kind === target;
const joinPath = (folder: string, name: string) =>
  folder.endsWith('/') || folder.endsWith('\\') ? folder + name : `${folder}/${name}`;

/** The maximum number of directory entries shown initially. */
const maxEntries = 200;

/** A button with a dialog for browsing the directories of the engine's machine; the same in a browser and on the desktop. */
export function BrowseButton({
  title,
  target,
  onSelect,
  children,
  ...buttonProps
}: {
  readonly title: string;
  readonly target: PickerTarget;
  readonly onSelect: (path: string) => void;
  /** The button's label; "Browse…" by default. */
  readonly children?: ReactNode;
  readonly 'aria-label'?: string;
} & Pick<ButtonProps, 'variant' | 'size' | 'loading'>) {
  const messages = useMessages(commonMessages);
  const [opened, setOpened] = useState(false);
  const handleSelect = (path: string) => {
    setOpened(false);
    onSelect(path);
  };
  return (
    <>
      <Button variant="default" {...buttonProps} onClick={() => setOpened(true)}>
        {children ?? messages.browse}
      </Button>
      <Modal opened={opened} onClose={() => setOpened(false)} title={title} size="lg">
        <Folders target={target} onSelect={handleSelect} />
      </Modal>
    </>
  );
}

function Folders({ target, onSelect }: { readonly target: PickerTarget; readonly onSelect: (path: string) => void }) {
  const messages = useMessages(commonMessages);
  const [path, setPath] = useState<string | undefined>(undefined);
  const [pathInput, setPathInput] = useState<string | undefined>(undefined);
  const [folder, refetch] = useCall(path ?? '', (engine, signal) =>
    engine['application.folder'](path === undefined ? {} : { path }, signal),
  );
  const currentPath = folder.state === 'answered' ? folder.answer.path : (path ?? '');
  const navigate = (to: string) => {
    setPath(to);
    setPathInput(undefined);
  };
  const handleSubmit = (event: SubmitEvent) => {
    event.preventDefault();
    // the picker may be opened from another form, which must not be submitted
    event.stopPropagation();
    if (pathInput !== undefined && pathInput.trim() !== '') navigate(pathInput.trim());
  };
  return (
    <div className="picker">
      <form className="where" onSubmit={handleSubmit}>
        <TextInput
          label={messages.path}
          value={pathInput ?? currentPath}
          onChange={(event) => setPathInput(event.currentTarget.value)}
        />
        <Button type="submit" variant="default" disabled={pathInput === undefined}>
          {messages.go}
        </Button>
        {target !== 'file' && (
          <Button onClick={() => onSelect(pathInput?.trim() ?? currentPath)} disabled={currentPath === ''}>
            {messages.chooseThisFolder}
          </Button>
        )}
      </form>
      <div className="entries">
        <QueryResult query={folder} onRetry={refetch}>
          {(listing) => <Entries key={listing.path} folder={listing} target={target} onSelect={onSelect} navigate={navigate} />}
        </QueryResult>
      </div>
    </div>
  );
}

function Entries({
  folder: { path, parent, entries },
  target,
  onSelect,
  navigate,
}: {
  readonly folder: Output<'application.folder'>;
  readonly target: PickerTarget;
  readonly onSelect: (path: string) => void;
  readonly navigate: (path: string) => void;
}) {
  const messages = useMessages(commonMessages);
  const language = useLanguage();
  const { visibleRows, filter, showMore } = useLongList(entries, { limit: maxEntries, getSearchText: ({ name }) => name });
  return (
    <>
      {filter}
      <ul>
        {parent !== undefined && (
          <li>
            <button type="button" onClick={() => navigate(parent)}>
              <span aria-hidden>↑</span>
              <span>{messages.up}</span>
            </button>
          </li>
        )}
        {visibleRows.map((entry) => (
          <li key={entry.name}>
            <button
              type="button"
              disabled={isFile(entry) && !isSelectable(entry, target)}
              onClick={() => (isSelectable(entry, target) ? onSelect : navigate)(joinPath(path, entry.name))}
            >
              <span aria-hidden className={`kind-${entry.kind}`}>
                {icons[entry.kind]}
              </span>
              <span>{entry.name}</span>
              <span className={`kind-${entry.kind}`}>{entry.kind === 'file' ? '' : messages.kinds[entry.kind]}</span>
              <span className="quiet number">{isFile(entry) ? formatByteSize(entry.size, language) : ''}</span>
            </button>
          </li>
        ))}
        {entries.length === 0 && <li className="blank">{messages.emptyFolder}</li>}
      </ul>
      {showMore}
    </>
  );
}
