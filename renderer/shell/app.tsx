import { Suspense } from 'react';
import { Loading } from '../components/states.tsx';
import { useRoute } from '../router/use-route.tsx';
import { Frame } from './frame.tsx';
import { lazyScreen, NotLoaded } from '../components/lazy-screen.tsx';
import { pages } from './pages.tsx';
import { useFocusReturn } from '../components/use-focus-return.ts';
import { useProblemTexts } from '../components/use-problem-texts.ts';

const OpenCluster = lazyScreen(
  async () => (await import('./open-cluster.tsx')).OpenCluster,
  () => (
    <Frame>
      <NotLoaded />
    </Frame>
  ),
);

/** Renders the screen for the current route. */
export function App() {
  const route = useRoute();
  // preload the error texts: they are needed most once the server is unreachable, when they could no longer be loaded
  useProblemTexts();
  useFocusReturn();
  if (route.page === 'cluster')
    return (
      <Suspense
        fallback={
          <Frame>
            <Loading />
          </Frame>
        }
      >
        <OpenCluster key={route.dir} dir={route.dir} step={route.step} run={route.run} />
      </Suspense>
    );
  const Page = pages[route.page];
  return (
    <Frame>
      <Page />
    </Frame>
  );
}
