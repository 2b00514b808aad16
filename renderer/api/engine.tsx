import { createContext, useContext, type ReactNode } from 'react';
import type { EngineApi } from '../../shared/contract/engine-api.ts';

/** The engine API used by the UI: the client (client.ts), or a mock in tests. */
export type Engine = EngineApi<AbortSignal>;

const EngineContext = createContext<Engine | undefined>(undefined);

/** Provides the engine to all components below. */
export const EngineProvider = ({ engine, children }: { readonly engine: Engine; readonly children: ReactNode }) => (
  <EngineContext value={engine}>{children}</EngineContext>
);

/** Returns the engine of the nearest `EngineProvider`. */
export function useEngine(): Engine {
  const engine = useContext(EngineContext);
  if (engine === undefined) throw new Error('useEngine was called outside an EngineProvider');
  return engine;
}
