// The components that operations bring in their own folders. Pages and dialogs are loaded when first shown.
import type { ComponentType } from 'react';
import type { RunOperation } from '../../../shared/operations/requests.ts';
import { later } from '../../components/later.tsx';
import { backUpRun } from '../backup/run.tsx';
import { drillRun } from '../drill/run.tsx';
import { repairRun } from '../repair/run.tsx';
import { verifyRun, VerifyPanel } from '../verify/verify-panel.tsx';
import type { Dialogs, RunExtension } from './extensions.ts';

/** Keyed by the page names in router/console-pages.ts. */
export const operationPages = {
  drill: later(async () => (await import('../drill/drill.tsx')).Drill),
  upgrade: later(async () => (await import('../upgrade/upgrade.tsx')).Upgrade),
};

export const operationDialogs = {
  renew: later(async () => (await import('../renew/renew-dialog.tsx')).RenewDialog),
  repair: later(async () => (await import('../repair/repair-dialog.tsx')).RepairDialog),
} satisfies Partial<Dialogs>;

/** On the overview, while the cluster should be running and no run is in progress. */
export const overviewPanels: readonly ComponentType[] = [VerifyPanel];

export const runExtensions: Readonly<Partial<Record<RunOperation, RunExtension>>> = {
  'back-up': backUpRun,
  drill: drillRun,
  repair: repairRun,
  verify: verifyRun,
};
