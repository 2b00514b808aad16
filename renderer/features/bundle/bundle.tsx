import { repositoryOf } from '../../../shared/bundle/find.ts';
import { networkChoices } from '../../../shared/components/chosen.ts';
import { Button, Progress, TextInput } from '@mantine/core';
import { useState, type SubmitEvent } from 'react';
import type { BundleManifest } from '../../../shared/model/bundle.ts';
import { isPracticeBundle } from '../../../shared/bundle/practice/practice.ts';
import { EndOfLife } from '../../components/end-of-life.tsx';
import { Panel } from '../../components/panel.tsx';
import { BrowseButton } from '../../components/path-picker.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { EmptyState, Loading } from '../../components/states.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { formatByteSize } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import { shellMessages } from '../../locales/shell.ts';
import { wizardMessages } from '../../locales/wizard.ts';
import { goTo } from '../../router/use-route.tsx';
import type { BundleVerification } from '../../store/cluster.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import './bundle.css';
import { BundleTools } from './bundle-tools.tsx';
import { Signature } from './signature.tsx';
import { WizardActions } from '../../components/wizard-actions.tsx';
import { bundleStep } from '../../router/route.ts';

/** The bundle for the cluster, its content, and the result of verifying it. The user can continue while that runs. */
export function BundleScreen() {
  const messages = useMessages(wizardMessages);
  const common = useMessages(commonMessages);
  const titles = useMessages(shellMessages).steps;
  const { dir, stands: isDeployed } = useCluster((state) => state.summary);
  const bundle = useCluster((state) => state.bundle);
  const bundlePath = useCluster((state) => state.draft.bundle);
  const selectBundle = useCluster((state) => state.selectBundle);
  const [pathInput, setPathInput] = useState<string | undefined>(undefined);
  const handleSelect = (path: string) => {
    setPathInput(undefined);
    selectBundle(path);
  };
  const handleSubmit = (event: SubmitEvent) => {
    event.preventDefault();
    handleSelect((pathInput ?? bundlePath).trim());
  };
  return (
    <Screen
      title={titles[bundleStep]}
      lead={messages.bundleLead}
      headerExtra={
        <BundleTools bundle={bundlePath} onReady={(path) => (!isDeployed || path === bundlePath) && handleSelect(path)} />
      }
      actionHint={bundle.state === 'none' ? messages.bundleNone : undefined}
      actions={
        <WizardActions>
          {' '}
          <Button disabled={bundle.state !== 'open'} onClick={() => goTo({ page: 'cluster', dir, step: 'nodes' })}>
            {common.next}
          </Button>
        </WizardActions>
      }
    >
      <Panel>
        <form className="path-field" onSubmit={handleSubmit}>
          <TextInput
            label={messages.bundleField}
            value={pathInput ?? bundlePath}
            onChange={(event) => setPathInput(event.currentTarget.value)}
          />
          <Button type="submit" variant="default" disabled={pathInput === undefined || pathInput.trim() === bundlePath}>
            {messages.bundleUse}
          </Button>
          <BrowseButton
            title={messages.bundleBrowse}
            target="bundle"
            onSelect={handleSelect}
            variant={bundlePath === '' ? 'filled' : 'default'}
          />
        </form>
      </Panel>
      {bundle.state === 'none' && <EmptyState title={messages.bundleNone} lead={messages.bundleNoneLead} />}
      {bundle.state === 'opening' && <Loading label={messages.bundleOpening} />}
      {bundle.state === 'failed' && <ProblemList problems={bundle.problems} retry={() => selectBundle(bundlePath)} />}
      {bundle.state === 'open' && (
        <>
          <Verification verified={bundle.verified} onRetry={() => selectBundle(bundlePath)} />
          <Signature path={bundlePath} manifest={bundle.manifest} />
          <Contents manifest={bundle.manifest} />
        </>
      )}
    </Screen>
  );
}

function Verification({ verified, onRetry }: { readonly verified: BundleVerification; readonly onRetry: () => void }) {
  const messages = useMessages(wizardMessages);
  const language = useLanguage();
  switch (verified.state) {
    case 'valid':
      return (
        <div className="banner ok" role="status">
          <strong>{messages.verified}</strong>
        </div>
      );
    case 'failed':
      return <ProblemList problems={verified.problems} retry={onRetry} />;
    case 'verifying': {
      const text = messages.verifying(formatByteSize(verified.done, language), formatByteSize(verified.total, language));
      return (
        <div className="banner run verification">
          <span className="number">{text}</span>
          <Progress
            value={verified.total === 0 ? 0 : (verified.done / verified.total) * 100}
            aria-label={text}
            transitionDuration={0}
          />
        </div>
      );
    }
  }
}

function Contents({ manifest }: { readonly manifest: BundleManifest }) {
  const messages = useMessages(wizardMessages);
  const language = useLanguage();
  const { parts } = manifest;
  const binaries = parts.filter((part) => part.kind === 'binary');
  const images = parts.filter((part) => part.kind === 'image');
  // the CNI plugins in the bundle, recognised by their first image or by their `published` manifest file
  const networks = networkChoices.flatMap(({ name, images: [first], published }) => [
    ...images
      .filter((image) => repositoryOf(image.name) === first?.repository)
      .map((image) => `${name[language]} ${tagOf(image.name)}`),
    ...parts.flatMap((part) => (part.kind === 'file' && published?.url.endsWith(`/${part.name}`) ? [name[language]] : [])),
  ]);
  const size = parts.reduce(
    (sum, part) => sum + part.size + (part.kind === 'image' ? part.blobs.reduce((n, blob) => n + blob.size, 0) : 0),
    0,
  );
  const facts: readonly (readonly [string, string])[] = [
    [messages.kubernetes, manifest.kubernetes],
    [messages.podNetwork, networks.join(', ')],
    [messages.architectures, [...new Set(parts.flatMap(({ arch }) => (arch === 'any' ? [] : arch)))].join(', ')],
    [messages.size, formatByteSize(size, language)],
  ];
  return (
    <>
      {!isPracticeBundle(manifest) && <EndOfLife version={manifest.kubernetes} />}
      <Panel title={messages.bundleContents}>
        <dl className="facts">
          {facts.map(([name, value]) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{value === '' ? '–' : value}</dd>
            </div>
          ))}
        </dl>
      </Panel>
      <div className="halves">
        <Parts
          title={messages.programs}
          rows={binaries.map(({ name, version, arch, size: partSize }) => [name, version, arch, partSize])}
        />
        <Parts
          title={messages.images}
          rows={images.map(({ name, arch, blobs }) => [
            name.slice(0, name.lastIndexOf(':')),
            tagOf(name),
            arch,
            blobs.reduce((n, blob) => n + blob.size, 0),
          ])}
        />
      </div>
    </>
  );
}

const tagOf = (image: string): string => image.slice(image.lastIndexOf(':') + 1);

function Parts({
  title,
  rows,
}: {
  readonly title: string;
  readonly rows: readonly (readonly [string, string, string, number])[];
}) {
  const messages = useMessages(wizardMessages);
  const language = useLanguage();
  return (
    <TablePanel title={title} headers={[messages.partName, messages.version, { right: messages.size }]} rows={rows}>
      {([name, version, arch, size]) => (
        <tr key={`${name} ${version} ${arch}`}>
          <td className="mono long">{name}</td>
          <td className="mono">{version}</td>
          <td className="right number">{formatByteSize(size, language)}</td>
        </tr>
      )}
    </TablePanel>
  );
}
