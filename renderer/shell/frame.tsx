import { Suspense, useEffect, useRef, type ReactNode } from 'react';
import { useIsLost } from '../api/connection.tsx';
import { EngineLost } from '../components/engine-lost.tsx';
import { Loading } from '../components/states.tsx';
import { useWords } from '../locales/language.tsx';
import { shell } from '../locales/shell.ts';
import { hashOf } from '../router/route.ts';
import { useRoute } from '../router/use-route.tsx';
import { ErrorBoundary } from './error-boundary.tsx';
import { Header, type HeaderProps } from './header.tsx';

/** The header, the sidebar of a cluster, and the main part, which gets the focus whenever the screen changes. */
export function Frame({
  cluster,
  sidebar,
  children,
}: {
  readonly cluster?: HeaderProps['cluster'];
  readonly sidebar?: ReactNode;
  readonly children: ReactNode;
}) {
  const words = useWords(shell);
  const main = useRef<HTMLElement>(null);
  const route = useRoute();
  const at = hashOf(route);
  // a run says so itself, with the time up to which it is known
  const showsRun = route.page === 'cluster' && (route.step === 'deploy' || route.run !== undefined);
  const isLost = useIsLost() && !showsRun;
  const before = useRef(at);
  // a field in the address takes the focus itself (useField), and so does a section of the handbook
  const isAimed = 'chapter' in route ? route.section !== undefined : route.page === 'cluster' && route.field !== undefined;
  useEffect(() => {
    if (before.current !== at && !isAimed) main.current?.focus();
    before.current = at;
  }, [at, isAimed]);
  return (
    <div className={sidebar === undefined ? 'shell alone' : 'shell'}>
      <button type="button" className="skip" onClick={() => main.current?.focus()}>
        {words.skip}
      </button>
      <Header cluster={cluster} />
      {sidebar}
      <main className="main" ref={main} tabIndex={-1}>
        {isLost && (
          <div className="lost">
            <EngineLost at={0} />
          </div>
        )}
        <ErrorBoundary screen={at}>
          <Suspense fallback={<Loading />}>{children}</Suspense>
        </ErrorBoundary>
      </main>
    </div>
  );
}
