import type { ServiceResource } from '../../../shared/plan/resources/service.ts';
import type { UnitState } from '../node/verbs.ts';
import type { Difference } from './context.ts';
import { sha256 } from './documents.ts';
import { differs, type DiffInput } from './kind.ts';
import { observedPath } from './path-state.ts';
import { queryKey, type Probes } from './probes.ts';

/** systemd's states of units that start with the host, or that cannot be enabled because other units start them. */
const enabledStates = ['enabled', 'static', 'alias', 'indirect', 'generated'];

/** A digest of the files that a service runs with. */
export const watchedFilesDigest = ({ watch }: ServiceResource, current: DiffInput): string =>
  sha256(
    watch
      .map((path) => {
        const state = observedPath(current, path);
        return `${path} ${state.type === 'file' ? state.digest : state.type}\n`;
      })
      .join(''),
  );

/** The timeout of a service's readiness probe. */
const PROBE_TIMEOUT_SECONDS = 10;

/** What to read from the host for a service: its unit, its files, and the result of its readiness probe. */
export const serviceProbes = ({ unit, started, watch, readinessProbe }: ServiceResource): Probes => ({
  units: [unit],
  paths: watch,
  runs: started && readinessProbe ? [{ seconds: PROBE_TIMEOUT_SECONDS, argv: readinessProbe.argv }] : [],
});

/** The differences between a service's actual and desired state. */
export function diffService(resource: ServiceResource, current: DiffInput): Difference[] {
  const unit = current.observed.units.get(resource.unit);
  if (!unit || unit.load === 'not-found') return [{ aspect: 'unit', found: 'not found', wanted: 'loaded' }];
  const enabled = enabledStates.includes(unit.enabled) ? [] : differs('enabled', unit.enabled, 'enabled');
  if (!resource.started) return enabled;
  if (unit.active !== 'active') return [...enabled, { aspect: 'state', found: `${unit.active} (${unit.sub})`, wanted: 'active' }];
  const outdated = diffWatchedFiles(resource, unit, current);
  if (outdated.length > 0) return [...enabled, ...outdated];
  return [...enabled, ...(passesProbe(resource, current) ? [] : [{ aspect: 'serves', found: 'no', wanted: 'yes' }])];
}

/** Whether a service's readiness probe succeeded; true if it has none. */
function passesProbe({ readinessProbe }: ServiceResource, current: DiffInput): boolean {
  if (readinessProbe === undefined) return true;
  const result = current.observed.runs.get(queryKey(readinessProbe.argv));
  if (result?.status !== 0) return false;
  const { prints: expectedWords } = readinessProbe;
  return expectedWords === undefined || result.output.split('\n').some((line) => hasWords(line, expectedWords));
}

/** Whether a line contains these words in this order. */
function hasWords(line: string, words: readonly string[]): boolean {
  const rest = [...words];
  for (const word of line.split(/\s+/)) if (word === rest[0]) rest.shift();
  return rest.length === 0;
}

/**
 * A service's state: `ready` if it runs and passes its probe, `needs-start` if it is stopped or runs with outdated files,
 * `starting` while systemd starts it, and `not-ready` if it runs but fails its probe.
 */
export type ServiceState = 'ready' | 'needs-start' | 'starting' | 'not-ready';

/**
 * Classifies a service. A unit that has exited and awaits systemd's auto-restart is `needs-start`, because that may repeat for ever.
 * Pure.
 */
export function classifyService(resource: ServiceResource, current: DiffInput): ServiceState {
  const unit = current.observed.units.get(resource.unit);
  if (!unit || unit.load === 'not-found' || (unit.active !== 'active' && !isStarting(unit))) return 'needs-start';
  if (diffWatchedFiles(resource, unit, current).length > 0) return 'needs-start';
  // while systemd works on the unit, the previous process may still be running
  if (unit.active !== 'active' || unit.job) return 'starting';
  return passesProbe(resource, current) ? 'ready' : 'not-ready';
}

const isStarting = ({ active, sub, job }: UnitState): boolean =>
  job || ((active === 'activating' || active === 'reloading') && !sub.startsWith('auto-restart'));

/**
 * Finds watched files that changed after the service started. When Barque starts a service, it records their digest
 * until the next reboot. Without that digest, the files' change times are compared with the unit's start time.
 */
function diffWatchedFiles(resource: ServiceResource, unit: UnitState, current: DiffInput): Difference[] {
  if (resource.watch.length === 0) return [];
  const { stamp: digestAtStart, since: startedAt } = unit;
  if (digestAtStart !== undefined) return differs('runs with', digestAtStart, watchedFilesDigest(resource, current));
  const changed = resource.watch.filter((path) => {
    const state = observedPath(current, path);
    if (state.type === 'missing' || startedAt === undefined) return true;
    // both times are whole seconds, and a unit that keeps failing starts often
    return state.changed > startedAt || (state.changed === startedAt && current.written?.has(path) === true);
  });
  return changed.map((path) => ({ aspect: 'runs with', found: `an older ${path}`, wanted: 'the current file' }));
}
