import { qualified } from '../../../../shared/cluster/apps/state.ts';
import { isDeployed } from '../../../../shared/cluster/record.ts';
import { type AppRequest, appOperation } from '../../../../shared/operations/app/definition.ts';
import { refusalInState } from '../../../../shared/operations/operation.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { listSpecCharts } from '../../cluster/apps/status.ts';
import { identifyCluster } from '../../cluster/observe.ts';
import { listMissingBlobs } from '../../hosts/distribution/missing-blobs.ts';
import { startBlobDistribution } from '../../hosts/distribution/start-distribution.ts';
import type { RunWithoutSpec } from '../deployment.ts';
import { loadSpecWithAccess, surveyCluster } from '../existing-cluster.ts';
import type { Prepare, PrepareContext } from '../prepared-run.ts';
import { type AppCluster, prepareApp } from './prepare.ts';

async function connect(context: PrepareContext, signal: AbortSignal): Promise<AppCluster> {
  const spec = await loadSpecWithAccess(context.workspace, context.spec);
  const [found, fleet] = await surveyCluster(context, spec, await context.connect(spec), signal, { observe: identifyCluster });
  const { kind } = found.state;
  if (!('record' in found) || !isDeployed(found.record) || (kind !== 'running' && kind !== 'degraded'))
    throw new ProblemError(refusalInState('app', appOperation.titles, kind));
  const { site } = found;
  const charts = listSpecCharts(context.spec).map(qualified);
  return {
    fleet,
    hosts: [...site.nodes, ...site.unreachable],
    refuse: ({ manifest }) =>
      manifest.components
        .map(qualified)
        .flatMap((release) => (charts.includes(release) ? [problem('app.in-spec', { release })] : [])),
    relay: (run, blobs, abort) =>
      startBlobDistribution(
        { nodes: site.nodes, fleet, blobs, requiredByHost: listMissingBlobs({ ...run, site }), distribution: spec.distribution },
        abort,
      ),
  };
}

/** Prepares an application's run on a cluster that Barque has deployed. */
export const prepareOnDeployed: Prepare<AppRequest, RunWithoutSpec> = (request, context, signal) =>
  prepareApp(request, context, () => connect(context, signal), signal);
