import { Button } from '@mantine/core';
import type { Problem } from '../../../shared/problems/problem.ts';
import { useLanguage } from '../../locales/language.tsx';
import { dialogOf } from '../../locales/operations.ts';
import { useBegin } from '../../store/use-cluster.tsx';

/** Offers to clean the hosts that came back after they were removed; nothing if the problems name none. */
export function CleanReturned({ problems }: { readonly problems: readonly Problem[] }) {
  const language = useLanguage();
  const begin = useBegin();
  const nodes = problems.flatMap(({ code, host }) => (code === 'cluster.left-before' ? (host ?? []) : []));
  const order = { operation: 'reset', nodes } as const;
  if (nodes.length === 0) return null;
  return (
    <div className="buttons">
      <Button variant="default" onClick={() => begin?.(order)}>
        {dialogOf(order, language).title}…
      </Button>
    </div>
  );
}
