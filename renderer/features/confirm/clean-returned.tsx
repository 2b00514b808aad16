import { Button } from '@mantine/core';
import { useState } from 'react';
import type { Problem } from '../../../shared/problems/problem.ts';
import { useWords } from '../../locales/language.tsx';
import { operationWords } from '../../locales/operations.ts';
import { OperationDialog } from '../operations/operation-dialog.tsx';

/** Offers to clean the hosts that came back after they were removed; nothing if the problems name none. */
export function CleanReturned({ problems }: { readonly problems: readonly Problem[] }) {
  const { reset } = useWords(operationWords).of;
  const [opened, open] = useState(false);
  const nodes = problems.flatMap(({ code, host }) => (code === 'cluster.left-before' ? (host ?? []) : []));
  if (nodes.length === 0) return null;
  const order = { operation: 'reset', nodes } as const;
  return (
    <div className="buttons">
      <Button variant="default" onClick={() => open(true)}>
        {reset.title(order)}…
      </Button>
      {opened && <OperationDialog order={order} close={() => open(false)} />}
    </div>
  );
}
