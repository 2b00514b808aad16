import { Button, Checkbox, NativeSelect } from '@mantine/core';
import { useState } from 'react';
import { registryHost } from '../../../shared/components/registry/external/definition.ts';
import type { Output } from '../../../shared/contract/engine-api.ts';
import { useAction } from '../../api/use-action.ts';
import { useCall } from '../../api/use-call.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { formatByteSize } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { useCluster, useDraft } from '../../store/use-cluster.tsx';
import { useSpec } from '../../store/use-spec.ts';
import { PathInput } from '../build-bundle/path-input.tsx';
import { TransferProgress } from './transfer-progress.tsx';
import { bundleToolMessages } from './words.ts';

/** A button and dialog that push a bundle's images to the external registry that the settings name. */
export function PushImagesButton() {
  const messages = useMessages(bundleToolMessages).push;
  const isSimulated = useCluster(({ summary }) => summary.practice);
  const draftSpec = useSpec();
  const [isOpen, setOpen] = useState(false);
  const registry = 'spec' in draftSpec ? draftSpec.spec.registry : undefined;
  return (
    <div className="buttons">
      <Button size="xs" variant="default" disabled={isSimulated || registry === undefined} onClick={() => setOpen(true)}>
        {messages.open}
      </Button>
      {isSimulated && <small className="quiet">{messages.notInPractice}</small>}
      {isOpen && 'text' in draftSpec && registry?.kind === 'external' && (
        <PushDialog
          spec={draftSpec.text}
          registry={`${registryHost(registry)}/${registry.project}`}
          close={() => setOpen(false)}
        />
      )}
    </div>
  );
}

function PushDialog({ spec, registry, close }: { readonly spec: string; readonly registry: string; readonly close: () => void }) {
  const { push: messages, bundle: bundleLabel } = useMessages(bundleToolMessages);
  const language = useLanguage();
  const dir = useCluster(({ summary }) => summary.dir);
  const bundle = useDraft((draft) => draft.bundle);
  const [form, setForm] = useState({ path: bundle, image: '', allowUnsigned: false });
  const [latest, setLatest] = useState<Output<'bundles.push'>>();
  const path = form.path.trim();
  // a path that is still being typed has no images; pushing reports what is wrong with it
  const [contents] = useCall(`bundle ${path}`, async (engine, signal) => {
    if (path === '') return undefined;
    const { manifest } = await engine['bundles.open']({ path }, signal);
    const images = [...new Set(manifest.parts.flatMap(({ kind, name }) => (kind === 'image' ? [name] : [])))];
    return { images, isTrusted: (await engine['bundles.signatureProblems']({ path, practice: false }, signal)).length === 0 };
  });
  const { images = [], isTrusted = true } = (contents.state === 'answered' && contents.answer) || {};
  const push = useAction(async (engine, signal) => {
    setLatest(undefined);
    const request = { dir, spec, path, allowUnsigned: form.allowUnsigned, ...(form.image !== '' && { images: [form.image] }) };
    for await (const item of engine['bundles.push'](request, signal)) setLatest(item);
  });
  const size = (bytes: number) => formatByteSize(bytes, language);
  return (
    <FormDialog
      title={messages.title}
      lead={messages.lead(registry)}
      action={push}
      submitLabel={messages.submit}
      canSubmit={path !== '' && (isTrusted || form.allowUnsigned)}
      result={
        latest?.type === 'pushed' && (
          <p role="status">{messages.pushed(latest.images, size(latest.sent), size(latest.present))}</p>
        )
      }
      close={close}
    >
      <PathInput
        label={bundleLabel}
        target="bundle"
        value={form.path}
        change={(to) => setForm({ path: to, image: '', allowUnsigned: false })}
      />
      <NativeSelect
        label={messages.images}
        data={[{ value: '', label: messages.allImages(images.length) }, ...images]}
        value={form.image}
        onChange={({ currentTarget }) => setForm({ ...form, image: currentTarget.value })}
      />
      {!isTrusted && (
        <Checkbox
          label={messages.allowUnsigned}
          checked={form.allowUnsigned}
          onChange={({ currentTarget }) => setForm({ ...form, allowUnsigned: currentTarget.checked })}
        />
      )}
      {push.busy && latest?.type === 'progress' && <TransferProgress label={messages.pushing} {...latest} />}
    </FormDialog>
  );
}
