import { Button } from '@mantine/core';
import { useState } from 'react';
import { parseInventory, systemsOf } from '../../../shared/needs/inventory.ts';
import type { Inventory } from '../../../shared/model/inventory.ts';
import { componentsNamed, unmetByHost } from '../../../shared/needs/requirements.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { useAction } from '../../api/use-action.ts';
import { useChooseFile } from '../../components/choose-file.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { useWords } from '../../locales/language.tsx';
import { makePackage } from '../../locales/make-package.ts';
import { forInventory, type RequestForm } from './request-form.ts';

/** In bytes; the inventory of thousands of hosts is smaller. */
const maxFileSize = 8_000_000;

/** Fills in the form from the inventory that a survey wrote at the site. */
export function FromInventory({
  form,
  change,
}: {
  readonly form: RequestForm;
  readonly change: (change: Partial<RequestForm>) => void;
}) {
  const messages = useWords(makePackage);
  const [loaded, setLoaded] = useState<Inventory | undefined>(undefined);
  const load = useAction(async (_, signal, file: File) => {
    setLoaded(undefined);
    if (file.size > maxFileSize)
      throw new ProblemError(problem('doctor.inventory-unusable', { path: file.name, reason: `${file.size} bytes` }));
    const inventory = parseInventory(await file.text(), file.name);
    if (signal.aborted) return;
    change(forInventory(inventory));
    setLoaded(inventory);
  });
  const { choose, input } = useChooseFile({ label: messages.inventory, accept: '.json', take: load.run });
  // the build request has no hosts, so the engine cannot check this
  const unmetRequirements = componentsNamed(form.network, form.addOns).flatMap(
    (component) => loaded?.hosts.flatMap((host) => unmetByHost(component, host)) ?? [],
  );
  return (
    <div className="from-inventory">
      <Button variant="default" onClick={choose} loading={load.busy}>
        {messages.inventory}
      </Button>
      {input}
      <span className="quiet" role="status">
        {loaded === undefined
          ? messages.inventoryHint
          : messages.inventoryLoaded(loaded.hosts.length, systemsOf(loaded.hosts).join(', '))}
      </span>
      <ProblemList problems={[...load.problems, ...unmetRequirements]} />
    </div>
  );
}
