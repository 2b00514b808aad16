import { Button } from '@mantine/core';
import type { Problem } from '../../../shared/problems/problem.ts';
import { useLanguage } from '../../locales/language.tsx';
import { operationDialogText } from '../../locales/operations.ts';
import { useOpenDialog } from '../../store/use-cluster.tsx';

/** Offers to clean hosts that came back online after their nodes were removed. Renders nothing if there are no such hosts. */
export function CleanRemovedHostsButton({ problems }: { readonly problems: readonly Problem[] }) {
  const language = useLanguage();
  const openDialog = useOpenDialog();
  // 'cluster.left-before': the host still has this cluster's files, because it was unreachable when its node was removed
  const nodes = problems.flatMap(({ code, host }) => (code === 'cluster.left-before' ? (host ?? []) : []));
  const request = { operation: 'reset', nodes } as const;
  if (nodes.length === 0) return null;
  return (
    <div className="buttons">
      <Button variant="default" onClick={() => openDialog?.(request)}>
        {operationDialogText(request, language).title}…
      </Button>
    </div>
  );
}
