import { Button } from '@mantine/core';
import type { ReactNode } from 'react';
import { consoleWords } from '../locales/console.ts';
import { useWords } from '../locales/language.tsx';
import { hashOf } from '../router/route.ts';
import { useCluster } from '../store/use-cluster.tsx';

/** The wizard's navigation buttons. A deployed cluster's settings have no order, so it gets a link to the review instead. */
export function WizardActions({ children }: { readonly children: ReactNode }) {
  const messages = useWords(consoleWords);
  const { dir, stands: isDeployed } = useCluster(({ summary }) => summary);
  if (!isDeployed) return children;
  return (
    <Button component="a" href={hashOf({ page: 'cluster', dir, step: 'confirm' })}>
      {messages.settingsPages.confirm}
    </Button>
  );
}
