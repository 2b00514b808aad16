import type { ComponentType } from 'react';
import { Welcome } from '../features/welcome/welcome.tsx';
import type { PageName, ScreenName } from '../router/route.ts';
import { later } from './later.tsx';

type Pages<N extends string> = Readonly<Record<N, ComponentType>>;

/** Pages without a cluster. Only the first page is part of the initial script. */
export const pages: Pages<'welcome' | PageName> = {
  welcome: Welcome,
  practice: later(async () => (await import('../features/welcome/practice.tsx')).Practice),
  open: later(async () => (await import('../features/welcome/open.tsx')).Open),
  survey: later(async () => (await import('../features/survey/begin-survey.tsx')).BeginSurvey),
  'make-package': later(async () => (await import('../features/make-package/make-package.tsx')).MakeBundle),
  handbook: later(async () => (await import('../features/handbook/handbook.tsx')).Handbook),
  troubleshooting: later(async () => (await import('../features/troubleshooting/troubleshooting.tsx')).Troubleshooting),
};

/** The screens of a cluster or a survey. */
export const screens: Pages<ScreenName> = {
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
  upgrade: later(async () => (await import('../features/console/upgrade.tsx')).Upgrade),
  drill: later(async () => (await import('../features/drill/drill.tsx')).Drill),
  security: later(async () => (await import('../features/console/security.tsx')).Security),
  history: later(async () => (await import('../features/console/history.tsx')).History),
  'hand-over': later(async () => (await import('../features/hand-over/hand-over.tsx')).HandOver),
};

export const OverviewPage = later(async () => (await import('../features/console/overview.tsx')).Overview);

/** The dialog of an operation, on any screen. */
export const FlowDialog = later(async () => (await import('../features/operations/flow-dialog.tsx')).FlowDialog);

/** One of a cluster's runs, in progress or finished. */
export const RunPage = later(async () => (await import('../features/deploy/run.tsx')).Run);
