import type { ReactNode } from 'react';

/**
 * A status in a table, highlighted if something is wrong. Good values have no colour: green is reserved for the whole cluster.
 */
export const StatusLabel = ({ tone, children }: { readonly tone: '' | 'warn' | 'bad'; readonly children: ReactNode }) =>
  tone === '' ? children : <span className={`chip ${tone}`}>{children}</span>;
