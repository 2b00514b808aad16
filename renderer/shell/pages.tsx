import type { ComponentType } from 'react';
import { Welcome } from '../features/welcome/welcome.tsx';
import { buildBundlePage, type PageName } from '../router/route.ts';
import { lazyScreen } from '../components/lazy-screen.tsx';

/**
 * The pages that need no open cluster; all but the welcome page are lazy-loaded. `practice` starts simulated hosts, and `survey`
 * probes real hosts before there is a bundle.
 */
export const pages: Readonly<Record<'welcome' | PageName, ComponentType>> = {
  welcome: Welcome,
  practice: lazyScreen(async () => (await import('../features/welcome/practice.tsx')).Practice),
  open: lazyScreen(async () => (await import('../features/welcome/open.tsx')).OpenWorkspacePage),
  adopt: lazyScreen(async () => (await import('../features/adopt/adopt.tsx')).AdoptPage),
  survey: lazyScreen(async () => (await import('../features/survey/begin-survey.tsx')).BeginSurvey),
  [buildBundlePage]: lazyScreen(async () => (await import('../features/build-bundle/build-bundle.tsx')).BuildBundlePage),
  handbook: lazyScreen(async () => (await import('../features/handbook/handbook.tsx')).Handbook),
  troubleshooting: lazyScreen(async () => (await import('../features/troubleshooting/troubleshooting.tsx')).Troubleshooting),
};
