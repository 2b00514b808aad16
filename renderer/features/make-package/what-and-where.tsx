import { Autocomplete, Button, Checkbox, NativeSelect, Select } from '@mantine/core';
import { useId, useState } from 'react';
import { releases } from '../../../shared/catalog/releases.ts';
import { addOnChoices, addOnIds } from '../../../shared/components/chosen.ts';
import { arch } from '../../../shared/model/scalars.ts';
import { useAction } from '../../api/use-action.ts';
import { EndOfLife } from '../../components/end-of-life.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { makePackage } from '../../locales/make-package.ts';
import { FromInventory } from './from-inventory.tsx';
import type { RequestForm } from './request-form.ts';
import { faultsIn, splitSizes, versions } from './request-form.ts';
import { PathInput } from './path-input.tsx';

/** A part of the form, with a function that changes some of its fields. */
export interface PartOfForm {
  readonly form: RequestForm;
  readonly change: (change: Partial<RequestForm>) => void;
}

/** The cluster that the bundle is for. */
export function What({ form, change }: PartOfForm) {
  const words = useWords(makePackage);
  const language = useLanguage();
  const archs = useId();
  return (
    <Panel title={words.what}>
      <FromInventory form={form} change={change} />
      <div className="fields">
        <div className="stack">
          <Autocomplete
            label={words.kubernetes}
            description={words.kubernetesHint}
            data={versions()}
            value={form.kubernetes}
            error={faultsIn(form).kubernetes ? words.kubernetesWrong : undefined}
            onChange={(kubernetes) => change({ kubernetes })}
            filter={({ options }) => options}
          />
          <EndOfLife version={form.kubernetes} />
          <NativeSelect
            label={words.from}
            description={words.fromHint}
            data={[{ value: '', label: words.noUpgrade }, ...releases.map(({ minor }) => `1.${minor}`).toReversed()]}
            value={form.from}
            onChange={(event) => change({ from: event.currentTarget.value })}
          />
        </div>
        <div role="group" aria-labelledby={archs} className="stack">
          <span id={archs} className="label">
            {words.archs}
          </span>
          {arch.options.map((one) => (
            <Checkbox
              key={one}
              label={one}
              checked={form.archs.includes(one)}
              onChange={(event) =>
                change({ archs: arch.options.filter((o) => (o === one ? event.currentTarget.checked : form.archs.includes(o))) })
              }
            />
          ))}
        </div>
        <div className="stack">
          <span className="label">{words.optional}</span>
          <Checkbox
            label={words.registry}
            checked={form.registry}
            onChange={(event) => change({ registry: event.currentTarget.checked })}
          />
          {addOnChoices.map(({ id, name }) => (
            <Checkbox
              key={id}
              label={name[language]}
              checked={form.addOns.includes(id)}
              onChange={({ currentTarget: { checked } }) =>
                change({ addOns: addOnIds.filter((one) => (one === id ? checked : form.addOns.includes(one))) })
              }
            />
          ))}
        </div>
      </div>
    </Panel>
  );
}

/** The file, its parts and its signature. */
export function Where({ form, change }: PartOfForm) {
  const words = useWords(makePackage);
  const [made, setMade] = useState<readonly string[]>([]);
  const make = useAction(async (engine, signal, path: string) => {
    const { files } = await engine['keys.make']({ path }, signal);
    setMade(files);
    change({ key: files[0] ?? '' });
  });
  const folder = form.out.replace(/[^/\\]*$/, '');
  return (
    <Panel title={words.where}>
      <div className="stack">
        <PathInput
          label={words.out}
          description={words.outHint}
          wanted="folder"
          value={form.out}
          choose={(path) => `${path.replace(/[/\\]$/, '')}/site.barque`}
          change={(out) => change({ out })}
        />
        <Select
          label={words.split}
          value={form.split}
          onChange={(value) => change({ split: value ?? 'whole' })}
          data={(Object.keys(splitSizes) as RequestForm['split'][]).map((value) => ({ value, label: words.splits[value] }))}
        />
        <PathInput
          label={words.key}
          description={words.keyHint}
          wanted="file"
          value={form.key}
          change={(key) => change({ key })}
        />
        <div>
          <Button
            variant="default"
            disabled={folder === '' || form.key !== ''}
            loading={make.busy}
            onClick={() => make.run(`${folder}package`)}
          >
            {words.keyMake}
          </Button>
        </div>
        {made.length > 0 && (
          <p className="quiet" role="status">
            {words.keyMade(made.join(', '))}
          </p>
        )}
        <ProblemList problems={make.problems} />
      </div>
    </Panel>
  );
}
