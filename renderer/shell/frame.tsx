import { Suspense, useEffect, useRef, type ReactNode } from 'react';
import { useIsDisconnected } from '../api/connection.tsx';
import { DisconnectedNotice } from '../components/engine-lost.tsx';
import { Loading } from '../components/states.tsx';
import { useMessages } from '../locales/language.tsx';
import { shellMessages } from '../locales/shell.ts';
import { routeToHash } from '../router/route.ts';
import { useRoute } from '../router/use-route.tsx';
import { ErrorBoundary } from './error-boundary.tsx';
import { Header, type HeaderProps } from './header.tsx';

/** The page layout: the header, a cluster's sidebar, and the main area, which gets the focus whenever the screen changes. */
export function Frame({
  cluster,
  sidebar,
  children,
}: {
  readonly cluster?: HeaderProps['cluster'];
  readonly sidebar?: ReactNode;
  readonly children: ReactNode;
}) {
  const messages = useMessages(shellMessages);
  const mainRef = useRef<HTMLElement>(null);
  const route = useRoute();
  const hash = routeToHash(route);
  // the run page shows its own notice, with the time of its last event
  const showsRun = route.page === 'cluster' && (route.step === 'deploy' || route.run !== undefined);
  const showsDisconnectedNotice = useIsDisconnected() && !showsRun;
  const previousHash = useRef(hash);
  // a field in the URL focuses itself (`useFocusLinkedField`), and so does a handbook section
  const hasFocusTarget = 'chapter' in route ? route.section !== undefined : route.page === 'cluster' && route.field !== undefined;
  useEffect(() => {
    if (previousHash.current !== hash && !hasFocusTarget) mainRef.current?.focus();
    previousHash.current = hash;
  }, [hash, hasFocusTarget]);
  return (
    <div className={sidebar === undefined ? 'shell alone' : 'shell'}>
      <button type="button" className="skip" onClick={() => mainRef.current?.focus()}>
        {messages.skipToContent}
      </button>
      <Header cluster={cluster} />
      {sidebar}
      <main className="main" ref={mainRef} tabIndex={-1}>
        {showsDisconnectedNotice && (
          <div className="lost">
            <DisconnectedNotice lastEventAt={0} />
          </div>
        )}
        <ErrorBoundary screen={hash}>
          <Suspense fallback={<Loading />}>{children}</Suspense>
        </ErrorBoundary>
      </main>
    </div>
  );
}
