import { Button, CloseButton, Select, Textarea } from '@mantine/core';
import { systems } from '../../../shared/catalog/systems/all.ts';
import { readRepository } from '../../../shared/catalog/systems/repository.ts';
import { Panel } from '../../components/panel.tsx';
import { BrowseButton } from '../../components/path-picker.tsx';
import { useWords } from '../../locales/language.tsx';
import { makePackage } from '../../locales/make-package.ts';
import { emptySystem, lines, type SystemForm } from './request-form.ts';
import { PathInput } from './path-input.tsx';
import type { PartOfForm } from './what-and-where.tsx';

const known = Object.keys(systems);

/** Additional content: images, charts, files, OS packages. */
export function AdditionalContent({ form, change }: PartOfForm) {
  const words = useWords(makePackage);
  const list = (field: 'images' | 'charts' | 'files' | 'packages', hint: string) => (
    <Textarea
      label={words[field]}
      description={hint}
      value={form[field]}
      onChange={(event) => change({ [field]: event.currentTarget.value })}
      autosize
      minRows={1}
      spellCheck={false}
    />
  );
  const replace = (at: number, system: SystemForm | undefined) =>
    change({ systems: form.systems.flatMap((one, i) => (i === at ? (system ?? []) : one)) });
  const labelOf = (id: string) => {
    const { name = id, proven = false } = systems[id] ?? {};
    return proven ? name : `${name} (${words.unproven})`;
  };
  const unused = known.filter((name) => !form.systems.some(({ system }) => system === name));
  return (
    <Panel title={words.more}>
      <div className="stack">
        {list('images', words.imagesHint)}
        {list('charts', words.pathsHint)}
        {list('files', words.pathsHint)}
        {list('packages', words.packagesHint)}
        {form.systems.map((system, at) => (
          <fieldset key={system.system} className="stack system">
            <legend className="label">
              {system.system}
              <CloseButton size="xs" aria-label={words.systemRemove(system.system)} onClick={() => replace(at, undefined)} />
            </legend>
            <Select
              label={words.system}
              value={system.system}
              data={[system.system, ...unused].map((value) => ({ value, label: labelOf(value) }))}
              onChange={(value) => value !== null && replace(at, { ...system, system: value })}
            />
            <Textarea
              label={words.repositories}
              description={words.repositoriesHint}
              value={system.repositories}
              onChange={(event) => replace(at, { ...system, repositories: event.currentTarget.value })}
              autosize
              minRows={1}
              spellCheck={false}
            />
            <div>
              <BrowseButton
                title={words.isoChoose}
                wanted="file"
                choose={(path) => replace(at, { ...system, repositories: [...lines(system.repositories), path].join('\n') })}
                size="compact-sm"
              >
                {words.isoAdd}
              </BrowseButton>
            </div>
            <PathInput
              label={words.repositoryKeys}
              wanted="file"
              value={system.keys}
              change={(keys) => replace(at, { ...system, keys })}
            />
            {lines(system.repositories).some((text) => readRepository(text)?.kind === 'iso') && (
              <PathInput
                label={words.isoSums}
                description={words.isoSumsHint}
                wanted="file"
                value={system.isoSums}
                change={(isoSums) => replace(at, { ...system, isoSums })}
              />
            )}
          </fieldset>
        ))}
        <div>
          <Button
            variant="default"
            disabled={unused.length === 0}
            onClick={() => change({ systems: [...form.systems, emptySystem(unused[0] ?? '')] })}
          >
            {words.systemAdd}
          </Button>
        </div>
      </div>
    </Panel>
  );
}
