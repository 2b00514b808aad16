import { Button } from '@mantine/core';
import type { ReactNode } from 'react';
import { consoleMessages } from '../locales/console.ts';
import { useMessages } from '../locales/language.tsx';
import { routeToHash } from '../router/route.ts';
import { useCluster } from '../store/use-cluster.tsx';

/** The wizard's navigation buttons. A deployed cluster's settings have no order, so it gets a link to the review instead. */
export function WizardActions({ children }: { readonly children: ReactNode }) {
  const messages = useMessages(consoleMessages);
  const { dir, stands: isDeployed } = useCluster(({ summary }) => summary);
  if (!isDeployed) return children;
  return (
    <Button component="a" href={routeToHash({ page: 'cluster', dir, step: 'confirm' })}>
      {messages.settingsPages.confirm}
    </Button>
  );
}
