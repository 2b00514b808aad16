import type { ComponentType } from 'react';
import { Welcome } from '../features/welcome/welcome.tsx';
import type { PageName } from '../router/route.ts';
import { later } from '../components/later.tsx';

/** Pages without a cluster. Only the first page is part of the initial script. */
export const pages: Readonly<Record<'welcome' | PageName, ComponentType>> = {
  welcome: Welcome,
  practice: later(async () => (await import('../features/welcome/practice.tsx')).Practice),
  open: later(async () => (await import('../features/welcome/open.tsx')).Open),
  survey: later(async () => (await import('../features/survey/begin-survey.tsx')).BeginSurvey),
  'make-package': later(async () => (await import('../features/make-package/make-package.tsx')).MakeBundle),
  handbook: later(async () => (await import('../features/handbook/handbook.tsx')).Handbook),
  troubleshooting: later(async () => (await import('../features/troubleshooting/troubleshooting.tsx')).Troubleshooting),
};
