import type { Route, ScreenName } from './route.ts';

/** The chapter of the handbook for each page, and the anchor of the section's English title. */
export const helpTopics: Readonly<
  Record<ScreenName | 'overview' | 'make-package' | 'practice' | 'open', readonly [string, string]>
> = {
  package: ['installing', 'choose-the-bundle'],
  nodes: ['installing', 'enter-the-nodes'],
  network: ['installing', 'configure-the-cluster'],
  checks: ['installing', 'work-through-the-checks'],
  confirm: ['installing', 'confirm'],
  deploy: ['tasks', 'continue-after-a-failure'],
  'hand-over': ['installing', 'hand-over'],
  survey: ['installing', 'before-the-visit'],
  overview: ['tasks', 'check-the-health-of-the-cluster'],
  'node-status': ['tasks', 'add-a-node'],
  backups: ['tasks', 'back-up-and-restore-etcd'],
  certificates: ['tasks', 'renew-certificates-also-expired-ones'],
  upgrade: ['operations', 'upgrade'],
  drill: ['operations', 'failover-drill'],
  security: ['security', 'hardening'],
  history: ['operations', 'all-operations'],
  'make-package': ['packages', 'making-one'],
  practice: ['tasks', 'practise-without-servers'],
  open: ['security', 'after-a-lost-workspace'],
};

/** Where the handbook explains a page. */
export function helpFor(route: Route): Route {
  if (route.page === 'welcome' || route.page === 'handbook' || route.page === 'troubleshooting') return { page: 'handbook' };
  const [chapter, section] =
    helpTopics[route.page === 'cluster' ? (route.step ?? (route.run === undefined ? 'overview' : 'deploy')) : route.page];
  return { page: 'handbook', chapter, section };
}
