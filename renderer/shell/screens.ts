import type { ComponentType } from 'react';
import { later } from '../components/later.tsx';
import { operationPages } from '../features/operations/registry.ts';
import type { ScreenName } from '../router/route.ts';

/** The screens of a cluster or a survey. */
export const screens: Readonly<Record<ScreenName, ComponentType>> = {
  package: later(async () => (await import('../features/package/package.tsx')).BundleScreen),
  nodes: later(async () => (await import('../features/nodes/nodes.tsx')).Nodes),
  network: later(async () => (await import('../features/network/network.tsx')).Network),
  checks: later(async () => (await import('../features/checks/checks.tsx')).Checks),
  confirm: later(async () => (await import('../features/confirm/confirm.tsx')).Confirm),
  deploy: later(async () => (await import('../features/deploy/deploy.tsx')).Deploy),
  survey: later(async () => (await import('../features/survey/survey.tsx')).Survey),
  'node-status': later(async () => (await import('../features/console/nodes.tsx')).NodeStatus),
  backups: later(async () => (await import('../features/console/backups.tsx')).Backups),
  certificates: later(async () => (await import('../features/console/certificates.tsx')).Certificates),
  security: later(async () => (await import('../features/console/security.tsx')).Security),
  history: later(async () => (await import('../features/console/history.tsx')).History),
  'hand-over': later(async () => (await import('../features/hand-over/hand-over.tsx')).HandOver),
  ...operationPages,
};

export const OverviewPage = later(async () => (await import('../features/console/overview.tsx')).Overview);

/** The dialog of an operation, on any screen. */
export const FlowDialog = later(async () => (await import('../features/operations/flow-dialog.tsx')).FlowDialog);

/** One of a cluster's runs, in progress or finished. */
export const RunPage = later(async () => (await import('../features/deploy/run.tsx')).Run);
