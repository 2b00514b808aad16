import { consolePages, type HelpTopic, isConsolePage } from './console-pages.ts';
import { buildBundlePage, bundleStep, type Route, type StepName } from './route.ts';

/** The section of the handbook for each page that is not in `consolePages`. */
export const helpTopics: Readonly<
  Record<StepName | 'overview' | typeof buildBundlePage | 'practice' | 'open' | 'adopt', HelpTopic>
> = {
  [bundleStep]: ['installing', 'choose-the-bundle'],
  nodes: ['installing', 'enter-the-nodes'],
  network: ['installing', 'configure-the-cluster'],
  checks: ['installing', 'work-through-the-checks'],
  confirm: ['installing', 'confirm'],
  deploy: ['tasks', 'continue-after-a-failure'],
  'hand-over': ['installing', 'hand-over'],
  survey: ['installing', 'before-the-visit'],
  overview: ['tasks', 'check-the-health-of-the-cluster'],
  [buildBundlePage]: ['packages', 'making-one'],
  practice: ['tasks', 'practise-without-servers'],
  open: ['security', 'after-a-lost-workspace'],
  adopt: ['adopting', 'adopt-and-assess'],
};

/** Returns the route of the handbook section that explains a page. */
export function helpFor(route: Route): Route {
  if (route.page === 'welcome' || route.page === 'handbook' || route.page === 'troubleshooting') return { page: 'handbook' };
  const name = route.page === 'cluster' ? (route.step ?? (route.run === undefined ? 'overview' : 'deploy')) : route.page;
  const [chapter, section] = isConsolePage(name) ? consolePages[name].help : helpTopics[name];
  return { page: 'handbook', chapter, section };
}
