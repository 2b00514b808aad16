import { basename } from 'node:path';
import type { credentials } from '../../../shared/contract/credentials.ts';
import type { EngineApi, Output } from '../../../shared/contract/engine-api.ts';
import { checkUserRequest } from '../cluster/user-kubeconfig.ts';
import { createJoinCommand, createKubeconfig, deleteToken, listTokens } from '../use-cases/credentials.ts';
import { currentCluster } from '../use-cases/workspaces.ts';
import type { EngineState } from './engine-state.ts';
import { progressStream } from './feed.ts';
import { openClusterAccess } from './operator.ts';

/** The engine calls for users' kubeconfigs and bootstrap tokens. */
export const credentialCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof credentials> => ({
  'kubeconfigs.create': async ({ dir, acceptsWarnings, ...request }) => {
    const warnings = checkUserRequest(request).map(({ problem }) => problem);
    if (warnings.length > 0 && !acceptsWarnings) return { warnings };
    const open = async () => currentCluster(await engine.clusters.get(dir));
    const { path, notAfter } = await createKubeconfig(open, request, () => undefined);
    return { warnings, created: { path, file: `users/${basename(path)}`, notAfter: notAfter.getTime() } };
  },
  'tokens.list': ({ dir }, signal) =>
    progressStream<Output<'tokens.list'>>(async (emit, abort) => {
      emit({ type: 'tokens', tokens: await listTokens(await openClusterAccess(engine, dir, emit, abort), abort) });
    }, signal),
  'tokens.create': ({ dir, minutes }, signal) =>
    progressStream<Output<'tokens.create'>>(async (emit, abort) => {
      const access = await openClusterAccess(engine, dir, emit, abort);
      emit({ type: 'command', command: await createJoinCommand(access, minutes, abort) });
    }, signal),
  'tokens.delete': ({ dir, id }, signal) =>
    progressStream<Output<'tokens.delete'>>(
      async (emit, abort) => deleteToken(await openClusterAccess(engine, dir, emit, abort), id, abort),
      signal,
    ),
});
