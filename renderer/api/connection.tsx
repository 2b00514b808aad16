import { createContext, useContext, useSyncExternalStore } from 'react';
import type { Port } from '../../shared/contract/wire.ts';

/** The state of the connection to the engine. A lost connection is never re-established without a reload. */
export interface Connection {
  readonly isLost: () => boolean;
  readonly subscribe: (listener: () => void) => () => void;
}

/** Wraps a port to track whether it has closed. */
export function trackConnection(port: Port): { readonly port: Port; readonly connection: Connection } {
  const listeners = new Set<() => void>();
  let lost = false;
  return {
    port: {
      ...port,
      onClose: (onClosed) =>
        port.onClose(() => {
          lost = true;
          onClosed();
          for (const listener of listeners) listener();
        }),
    },
    connection: {
      isLost: () => lost,
      subscribe: (listener) => {
        listeners.add(listener);
        return () => void listeners.delete(listener);
      },
    },
  };
}

/** The default is for an in-page engine, as in tests, which never disconnects. */
export const ConnectionContext = createContext<Connection>({ isLost: () => false, subscribe: () => () => undefined });

export function useIsDisconnected(): boolean {
  const { isLost, subscribe } = useContext(ConnectionContext);
  return useSyncExternalStore(subscribe, isLost);
}
