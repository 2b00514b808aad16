import { useSyncExternalStore } from 'react';
import { routeToHash, parseRoute, type Route } from './route.ts';

const subscribe = (listener: () => void) => {
  window.addEventListener('hashchange', listener);
  return () => window.removeEventListener('hashchange', listener);
};

/** The current route. */
export const useRoute = (): Route => parseRoute(useSyncExternalStore(subscribe, () => window.location.hash));

/** Opens a route like a link, so that the back button works. */
export const goTo = (route: Route): void => {
  window.location.hash = routeToHash(route);
};
