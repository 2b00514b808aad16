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
import { Blank, Loading } from '../../components/states.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { bytes } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { shared } from '../../locales/shared.ts';
import { shell } from '../../locales/shell.ts';
import { steps } from '../../locales/steps.ts';
import { goTo } from '../../router/use-route.tsx';
import type { Verified } from '../../store/cluster.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import './package.css';
import { Signature } from './signature.tsx';
import { WizardActions } from '../../components/wizard-actions.tsx';

/** The bundle for the cluster, its content, and the result of verifying it. The operator can continue while that runs. */
export function BundleScreen() {
  const words = useWords(steps);
  const common = useWords(shared);
  const titles = useWords(shell).steps;
  const { dir } = useCluster((state) => state.summary);
  const bundle = useCluster((state) => state.bundle);
  const chosen = useCluster((state) => state.draft.bundle);
  const choose = useCluster((state) => state.choosePackage);
  const [typed, setTyped] = useState<string | undefined>(undefined);
  const take = (path: string) => {
    setTyped(undefined);
    choose(path);
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    take((typed ?? chosen).trim());
  };
  return (
    <Screen
      title={titles.package}
      lead={words.packageLead}
      why={bundle.state === 'none' ? words.packageNone : undefined}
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
        <form className="path-field" onSubmit={submit}>
          <TextInput
            label={words.packageField}
            value={typed ?? chosen}
            onChange={(event) => setTyped(event.currentTarget.value)}
          />
          <Button type="submit" variant="default" disabled={typed === undefined || typed.trim() === chosen}>
            {words.packageUse}
          </Button>
          <BrowseButton
            title={words.packageBrowse}
            wanted="bundle"
            choose={take}
            variant={chosen === '' ? 'filled' : 'default'}
          />
        </form>
      </Panel>
      {bundle.state === 'none' && <Blank title={words.packageNone} lead={words.packageNoneLead} />}
      {bundle.state === 'opening' && <Loading what={words.packageOpening} />}
      {bundle.state === 'failed' && <ProblemList problems={bundle.problems} retry={() => choose(chosen)} />}
      {bundle.state === 'open' && (
        <>
          <Verification verified={bundle.verified} again={() => choose(chosen)} />
          <Signature path={chosen} manifest={bundle.manifest} />
          <Contents manifest={bundle.manifest} />
        </>
      )}
    </Screen>
  );
}

function Verification({ verified, again }: { readonly verified: Verified; readonly again: () => void }) {
  const words = useWords(steps);
  const language = useLanguage();
  switch (verified.state) {
    case 'sound':
      return (
        <div className="banner ok" role="status">
          <strong>{words.verified}</strong>
        </div>
      );
    case 'failed':
      return <ProblemList problems={verified.problems} retry={again} />;
    case 'going-on': {
      const text = words.verifying(bytes(verified.done, language), bytes(verified.total, language));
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
  const words = useWords(steps);
  const language = useLanguage();
  const { parts } = manifest;
  const programs = parts.filter((part) => part.kind === 'binary');
  const images = parts.filter((part) => part.kind === 'image');
  const networks = networkChoices.flatMap(({ name, images: [first], published }) => [
    ...images.filter((one) => repositoryOf(one.name) === first?.repository).map((one) => `${name[language]} ${tagOf(one.name)}`),
    ...parts.flatMap((part) => (part.kind === 'file' && published?.url.endsWith(`/${part.name}`) ? [name[language]] : [])),
  ]);
  const size = parts.reduce(
    (sum, part) => sum + part.size + (part.kind === 'image' ? part.blobs.reduce((n, blob) => n + blob.size, 0) : 0),
    0,
  );
  const facts: readonly (readonly [string, string])[] = [
    [words.kubernetes, manifest.kubernetes],
    [words.podNetwork, networks.join(', ')],
    [words.architectures, [...new Set(parts.flatMap(({ arch }) => (arch === 'any' ? [] : arch)))].join(', ')],
    [words.size, bytes(size, language)],
  ];
  return (
    <>
      {!isPracticeBundle(manifest) && <EndOfLife version={manifest.kubernetes} />}
      <Panel title={words.packageBrings}>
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
        <Parts title={words.programs} rows={programs.map(({ name, version, arch, size: of }) => [name, version, arch, of])} />
        <Parts
          title={words.images}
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
  const words = useWords(steps);
  const language = useLanguage();
  return (
    <TablePanel title={title} heads={[words.part, words.version, { right: words.size }]} rows={rows}>
      {([name, version, arch, size]) => (
        <tr key={`${name} ${version} ${arch}`}>
          <td className="mono long">{name}</td>
          <td className="mono">{version}</td>
          <td className="right number">{bytes(size, language)}</td>
        </tr>
      )}
    </TablePanel>
  );
}
