import { ActionIcon, SegmentedControl } from '@mantine/core';
import { type ReactNode, Suspense, useRef, useState } from 'react';
import type { Language } from '../../shared/model/language.ts';
import { useMessages } from '../locales/language.tsx';
import { shellMessages } from '../locales/shell.ts';
import { routeToHash, welcomeRoute } from '../router/route.ts';
import { usePreferences } from '../store/preferences.tsx';
import type { ClusterState } from '../store/cluster.ts';
import { helpFor } from '../router/help.ts';
import { useRoute } from '../router/use-route.tsx';
import { lazyScreen } from '../components/lazy-screen.tsx';

const HelpPanel = lazyScreen(
  async () => (await import('../features/handbook/help-panel.tsx')).HelpPanel,
  () => null,
);

export interface HeaderProps {
  readonly cluster?:
    | (Pick<ClusterState, 'summary' | 'saving'> & {
        readonly isDeployed: boolean;
        /** Whether the draft of a deployed cluster has changes that are not applied. */
        readonly isPending: boolean;
        /** The controls of a practice (simulated) cluster. */
        readonly practice: ReactNode;
      })
    | undefined;
}

/** The top line: the cluster's name, whether changes are saved, the language and the theme. */
export function Header({ cluster }: HeaderProps) {
  const messages = useMessages(shellMessages);
  const { language, theme, change } = usePreferences();
  const route = useRoute();
  const hasHelp = route.page !== 'handbook' && route.page !== 'welcome';
  const [isHelpOpen, setHelpOpen] = useState(false);
  const helpLink = useRef<HTMLAnchorElement>(null);
  const closeHelp = () => {
    setHelpOpen(false);
    helpLink.current?.focus();
  };
  const themeToggleLabel = theme === 'light' ? messages.toDark : messages.toLight;
  return (
    <>
      <header className="header">
        <a className="home" href={routeToHash(welcomeRoute)} aria-label={`Barque: ${messages.home}`}>
          <Logo />
          Barque
        </a>
        {cluster !== undefined && (
          <>
            <a className="name" href={routeToHash({ page: 'cluster', dir: cluster.summary.dir })}>
              {cluster.summary.name}
            </a>
            {/* the saved changes of a deployed cluster are only a draft */}
            <span className="saving" data-state={cluster.saving.state} role="status">
              {cluster.saving.state === 'saved' && cluster.isDeployed
                ? cluster.isPending && messages.savedAsDraft
                : messages.saving[cluster.saving.state]}
            </span>
          </>
        )}
        <div className="end">
          {hasHelp && (
            <a
              className="help"
              ref={helpLink}
              href={routeToHash(helpFor(route))}
              onClick={(event) => {
                if (cluster === undefined) return;
                // a cluster's page stays open
                event.preventDefault();
                setHelpOpen(!isHelpOpen);
              }}
            >
              {messages.help}
            </a>
          )}
          <SegmentedControl
            size="xs"
            aria-label={messages.language}
            value={language}
            onChange={(value: Language) => change({ language: value })}
            data={[
              { value: 'zh', label: '中文' },
              { value: 'en', label: 'English' },
            ]}
          />

          <ActionIcon
            variant="default"
            size={30}
            aria-label={themeToggleLabel}
            title={themeToggleLabel}
            onClick={() => change({ theme: theme === 'light' ? 'dark' : 'light' })}
          >
            <span aria-hidden>{theme === 'light' ? '☾' : '☀'}</span>
          </ActionIcon>
        </div>
      </header>
      {isHelpOpen && cluster !== undefined && (
        <Suspense>
          <HelpPanel topic={helpFor(route)} close={closeHelp} />
        </Suspense>
      )}
      {cluster?.summary.practice === true && (
        <div className="practice" role="note">
          <strong>{messages.practice}</strong>
          {messages.practiceLead}
          {cluster.practice}
        </div>
      )}
    </>
  );
}

/** The logo: three masts and a hull. */
const Logo = () => (
  <svg width="22" height="22" viewBox="0 0 22 22" fill="none" stroke="currentColor" strokeWidth="1.6" aria-hidden>
    <path d="M2 15h18l-2.6 4.2H4.6z" fill="var(--accent)" stroke="none" />
    <path d="M5.5 14V6M11 14V3M16.5 14V7" strokeLinecap="round" />
    <path d="M11 4.2 15 12h-4zM5.5 7 9 12.4H5.5z" fill="currentColor" stroke="none" />
  </svg>
);
