import { Button } from '@mantine/core';
import { useState } from 'react';
import type { RequestOf } from '../../../shared/operations/requests.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import { useLanguage } from '../../locales/language.tsx';
import { dialogOf } from '../../locales/operations.ts';
import { OperationDialog } from '../operations/operation-dialog.tsx';

/** Offers to clean the hosts that came back after they were removed; nothing if the problems name none. */
export function CleanReturned({ problems }: { readonly problems: readonly Problem[] }) {
  const language = useLanguage();
  // the dialog stays open while the plan is made again
  const [opened, open] = useState<RequestOf<'reset'> | undefined>(undefined);
  const nodes = problems.flatMap(({ code, host }) => (code === 'cluster.left-before' ? (host ?? []) : []));
  const order = { operation: 'reset', nodes } as const;
  return (
    <>
      {nodes.length > 0 && (
        <div className="buttons">
          <Button onClick={() => open(order)}>{dialogOf(order, language).title}…</Button>
        </div>
      )}
      {opened !== undefined && <OperationDialog order={opened} close={() => open(undefined)} />}
    </>
  );
}
