import { Button } from '@mantine/core';
import type { ReactNode } from 'react';
import { consoleWords } from '../locales/console.ts';
import { useWords } from '../locales/language.tsx';
import { hashOf } from '../router/route.ts';
import { useCluster } from '../store/use-cluster.tsx';

/** The way to the wizard's next step; of a deployed cluster, whose settings have no order, the way to the review. */
export function WizardActions({ children }: { readonly children: ReactNode }) {
  const words = useWords(consoleWords);
  const { dir, stands } = useCluster(({ summary }) => summary);
  if (!stands) return children;
  return (
    <Button component="a" href={hashOf({ page: 'cluster', dir, step: 'confirm' })}>
      {words.settingsPages.confirm}
    </Button>
  );
}
