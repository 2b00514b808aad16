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
const largestFile = 8_000_000;

/** Fills in the form from the inventory that a survey wrote at the site. */
export function FromInventory({
  form,
  change,
}: {
  readonly form: RequestForm;
  readonly change: (change: Partial<RequestForm>) => void;
}) {
  const words = useWords(makePackage);
  const [taken, setTaken] = useState<Inventory | undefined>(undefined);
  const take = useAction(async (_, signal, given: File) => {
    setTaken(undefined);
    if (given.size > largestFile)
      throw new ProblemError(problem('doctor.inventory-unusable', { path: given.name, reason: `${given.size} bytes` }));
    const inventory = parseInventory(await given.text(), given.name);
    if (signal.aborted) return;
    change(forInventory(inventory));
    setTaken(inventory);
  });
  const { choose, input } = useChooseFile({ label: words.inventory, accept: '.json', take: take.run });
  // the request has no hosts, so the engine cannot tell this
  const unmet = componentsNamed(form.network, form.addOns).flatMap(
    (one) => taken?.hosts.flatMap((host) => unmetByHost(one, host)) ?? [],
  );
  return (
    <div className="from-inventory">
      <Button variant="default" onClick={choose} loading={take.busy}>
        {words.inventory}
      </Button>
      {input}
      <span className="quiet" role="status">
        {taken === undefined ? words.inventoryHint : words.inventoryTaken(taken.hosts.length, systemsOf(taken.hosts).join(', '))}
      </span>
      <ProblemList problems={[...take.problems, ...unmet]} />
    </div>
  );
}
