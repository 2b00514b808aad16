import type { ReactNode } from 'react';

/** A word in a table, marked if something is wrong. Good values have no colour: green is only used for the whole cluster. */
export const Mark = ({ as, children }: { readonly as: '' | 'warn' | 'bad'; readonly children: ReactNode }) =>
  as === '' ? children : <span className={`chip ${as}`}>{children}</span>;
