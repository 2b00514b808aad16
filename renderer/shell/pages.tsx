import type { ComponentType } from 'react';
import { Welcome } from '../features/welcome/welcome.tsx';
import { buildBundlePage, type PageName } from '../router/route.ts';
import { lazyScreen } from '../components/lazy-screen.tsx';

/** Pages without a cluster. Only the first page is part of the initial script. */
export const pages: Readonly<Record<'welcome' | PageName, ComponentType>> = {
  welcome: Welcome,
  practice: lazyScreen(async () => (await import('../features/welcome/practice.tsx')).Practice),
  open: lazyScreen(async () => (await import('../features/welcome/open.tsx')).OpenWorkspacePage),
  survey: lazyScreen(async () => (await import('../features/survey/begin-survey.tsx')).BeginSurvey),
  [buildBundlePage]: lazyScreen(async () => (await import('../features/build-bundle/build-bundle.tsx')).BuildBundlePage),
  handbook: lazyScreen(async () => (await import('../features/handbook/handbook.tsx')).Handbook),
  troubleshooting: lazyScreen(async () => (await import('../features/troubleshooting/troubleshooting.tsx')).Troubleshooting),
};
