import { createContext, type ReactNode } from 'react';

export interface UnlockProps {
  readonly dir: string;
  readonly unlocked: () => void;
  /** Whether it is the most likely action on its screen. */
  readonly isNext?: boolean;
}

/** The button that asks for the passphrase of a cluster's vault, for the card of a problem: the dialog behind it has such cards itself. */
export const UnlockContext = createContext<((props: UnlockProps) => ReactNode) | undefined>(undefined);

export interface SyncProps {
  readonly synced: () => void;
}

/** The button that brings a stale workspace up to date, for the same reason. */
export const SyncContext = createContext<((props: SyncProps) => ReactNode) | undefined>(undefined);
