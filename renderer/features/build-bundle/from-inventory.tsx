import { Button } from '@mantine/core';
import { useState } from 'react';
import { parseInventory, distinctSystems } from '../../../shared/needs/inventory.ts';
import type { Inventory } from '../../../shared/model/inventory.ts';
import { findComponents, checkHostRequirements } from '../../../shared/needs/requirements.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { useAction } from '../../api/use-action.ts';
import { useChooseFile } from '../../components/choose-file.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { useMessages } from '../../locales/language.tsx';
import { buildBundleMessages } from '../../locales/build-bundle.ts';
import { inventoryToForm, type RequestForm } from './request-form.ts';

/** In bytes; the inventory of thousands of hosts is smaller. */
const maxFileSize = 8_000_000;

/** Fills in the bundle build form from an inventory file: the result of probing the target hosts (a "survey"). */
export function FromInventory({
  form,
  change,
}: {
  readonly form: RequestForm;
  readonly change: (change: Partial<RequestForm>) => void;
}) {
  const messages = useMessages(buildBundleMessages);
  const [loaded, setLoaded] = useState<Inventory | undefined>(undefined);
  const load = useAction(async (_, signal, file: File) => {
    setLoaded(undefined);
    if (file.size > maxFileSize)
      throw new ProblemError(problem('doctor.inventory-unusable', { path: file.name, reason: `${file.size} bytes` }));
    const inventory = parseInventory(await file.text(), file.name);
    if (signal.aborted) return;
    change(inventoryToForm(inventory));
    setLoaded(inventory);
  });
  const { choose, input } = useChooseFile({ label: messages.inventory, accept: '.json', onFile: load.run });
  // the build request has no hosts, so the engine cannot check this
  const unmetRequirements = findComponents(form.network, form.addOns).flatMap(
    (component) => loaded?.hosts.flatMap((host) => checkHostRequirements(component, host)) ?? [],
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
          : messages.inventoryLoaded(loaded.hosts.length, distinctSystems(loaded.hosts).join(', '))}
      </span>
      <ProblemList problems={[...load.problems, ...unmetRequirements]} />
    </div>
  );
}
