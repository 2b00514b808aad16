import { Loader } from '@mantine/core';
import type { ReactNode } from 'react';
import type { QueryState } from '../api/use-call.ts';
import { useMessages } from '../locales/language.tsx';
import { commonMessages } from '../locales/shared.ts';
import { ProblemList } from './problem-card.tsx';

/** An empty state: what will appear here, and the action that leads to it. */
export const EmptyState = ({
  title,
  lead,
  children,
}: {
  readonly title: string;
  readonly lead?: string;
  readonly children?: ReactNode;
}) => (
  <div className="blank">
    <strong>{title}</strong>
    {lead !== undefined && <p>{lead}</p>}
    {children !== undefined && <div className="do">{children}</div>}
  </div>
);

/** Shown while content is loading. */
export function Loading({ label }: { readonly label?: string }) {
  const messages = useMessages(commonMessages);
  return (
    <div className="blank" role="status">
      <Loader size="sm" type="dots" aria-hidden />
      <span>{label ?? messages.loading}</span>
    </div>
  );
}

/** Renders a query's result, a loading indicator, or its error with a retry button. */
export function QueryResult<T>({
  query,
  onRetry,
  loading,
  children,
}: {
  readonly query: QueryState<T>;
  readonly onRetry: () => void;
  readonly loading?: string;
  readonly children: (answer: T) => ReactNode;
}) {
  switch (query.state) {
    case 'loading':
      return loading === undefined ? <Loading /> : <Loading label={loading} />;
    case 'failed':
      return <ProblemList problems={query.problems} retry={onRetry} />;
    case 'answered':
      return children(query.answer);
  }
}
