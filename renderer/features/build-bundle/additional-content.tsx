import { Button, Checkbox, CloseButton, Select, Textarea } from '@mantine/core';
import { systems } from '../../../shared/catalog/systems/all.ts';
import { parseRepositorySource } from '../../../shared/catalog/systems/repository.ts';
import { Panel } from '../../components/panel.tsx';
import { BrowseButton } from '../../components/path-picker.tsx';
import { useMessages } from '../../locales/language.tsx';
import { buildBundleMessages } from '../../locales/build-bundle.ts';
import { emptySystem, splitLines, type SystemForm } from './request-form.ts';
import { PathInput } from './path-input.tsx';
import type { FormSectionProps } from './form-sections.tsx';

const systemIds = Object.keys(systems);

/** The form for a bundle's additional content: images, charts, files, and OS packages for each distribution ("system"). */
export function AdditionalContent({ form, change }: FormSectionProps) {
  const messages = useMessages(buildBundleMessages);
  const listInput = (field: 'images' | 'charts' | 'files' | 'packages', hint: string) => (
    <Textarea
      label={messages[field]}
      description={hint}
      value={form[field]}
      onChange={(event) => change({ [field]: event.currentTarget.value })}
      autosize
      minRows={1}
      spellCheck={false}
    />
  );
  const replaceSystem = (index: number, system: SystemForm | undefined) =>
    change({ systems: form.systems.flatMap((one, i) => (i === index ? (system ?? []) : one)) });
  const systemLabel = (id: string) => {
    const { name = id, isTested = false } = systems[id] ?? {};
    return isTested ? name : `${name} (${messages.untested})`;
  };
  const unusedSystems = systemIds.filter((name) => !form.systems.some(({ system }) => system === name));
  return (
    <Panel title={messages.more}>
      <div className="stack">
        <Checkbox
          label={messages.alone}
          description={messages.aloneHint}
          checked={form.alone}
          onChange={(event) => change({ alone: event.currentTarget.checked })}
        />
        {listInput('images', messages.imagesHint)}
        {listInput('charts', messages.pathsHint)}
        {listInput('files', messages.pathsHint)}
        {listInput('packages', messages.packagesHint)}
        {form.systems.map((system, index) => (
          <fieldset key={system.system} className="stack system">
            <legend className="label">
              {system.system}
              <CloseButton
                size="xs"
                aria-label={messages.systemRemove(system.system)}
                onClick={() => replaceSystem(index, undefined)}
              />
            </legend>
            <Select
              label={messages.system}
              value={system.system}
              data={[system.system, ...unusedSystems].map((value) => ({ value, label: systemLabel(value) }))}
              onChange={(value) => value !== null && replaceSystem(index, { ...system, system: value })}
            />
            <Textarea
              label={messages.repositories}
              description={messages.repositoriesHint}
              value={system.repositories}
              onChange={(event) => replaceSystem(index, { ...system, repositories: event.currentTarget.value })}
              autosize
              minRows={1}
              spellCheck={false}
            />
            <div>
              <BrowseButton
                title={messages.isoChoose}
                target="file"
                onSelect={(path) =>
                  replaceSystem(index, { ...system, repositories: [...splitLines(system.repositories), path].join('\n') })
                }
                size="compact-sm"
              >
                {messages.isoAdd}
              </BrowseButton>
            </div>
            <PathInput
              label={messages.repositoryKeys}
              target="file"
              value={system.keys}
              change={(keys) => replaceSystem(index, { ...system, keys })}
            />
            {splitLines(system.repositories).some((text) => parseRepositorySource(text)?.kind === 'iso') && (
              <PathInput
                label={messages.isoSums}
                description={messages.isoSumsHint}
                target="file"
                value={system.isoSums}
                change={(isoSums) => replaceSystem(index, { ...system, isoSums })}
              />
            )}
          </fieldset>
        ))}
        <div>
          <Button
            variant="default"
            disabled={unusedSystems.length === 0}
            onClick={() => change({ systems: [...form.systems, emptySystem(unusedSystems[0] ?? '')] })}
          >
            {messages.systemAdd}
          </Button>
        </div>
      </div>
    </Panel>
  );
}
