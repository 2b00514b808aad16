/** A deprecated API that clients still use, and that a later Kubernetes version removes. */
export interface RemovedApi {
  /** Such as `flowcontrol.apiserver.k8s.io/v1beta3 flowschemas`; the core group has no name: `v1 componentstatuses`. */
  readonly api: string;
  /** The minor version of Kubernetes that removes it. */
  readonly minor: number;
}

const metric = 'apiserver_requested_deprecated_apis{';

/** These limits are far above what an API server writes, and keep a host from filling the memory or the screen. */
const maxLineLength = 1024;
const maxApis = 200;

/**
 * The APIs that clients have requested from an API server since it started, and that `toMinor` no longer serves, earliest first.
 * @param metrics the untrusted answer to /metrics; lines that are not well-formed are skipped
 */
export function parseRemovedApis(metrics: string, toMinor: number): RemovedApi[] {
  const found = new Map<string, number>();
  for (let start = 0; start < metrics.length && found.size < maxApis;) {
    const newline = metrics.indexOf('\n', start);
    const end = newline < 0 ? metrics.length : newline;
    const fits = end - start <= maxLineLength && metrics.startsWith(metric, start);
    const removed = fits ? parseSample(metrics.slice(start + metric.length, end)) : undefined;
    if (removed && removed.minor <= toMinor)
      found.set(removed.api, Math.min(removed.minor, found.get(removed.api) ?? removed.minor));
    start = end + 1;
  }
  return [...found].map(([api, minor]) => ({ api, minor })).sort((a, b) => a.minor - b.minor || (a.api < b.api ? -1 : 1));
}

/**
 * Parses what follows the metric's name: `group="…",…} 1`. No label of this metric has a comma, a brace or a quote in its value.
 */
function parseSample(sample: string): RemovedApi | undefined {
  const [labels = '', value = ''] = sample.split('} ');
  if (Number(value.split(' ')[0]) !== 1) return undefined;
  const pairs = labels.split(',');
  const label = (name: string): string =>
    pairs.find((pair) => pair.startsWith(`${name}="`) && pair.endsWith('"'))?.slice(name.length + 2, -1) ?? '';
  const [group, version, resource] = [label('group'), label('version'), label('resource')];
  // empty for an API that is deprecated without a planned removal
  const minor = /^1\.(\d{1,3})$/.exec(label('removed_release'))?.[1];
  if (minor === undefined || version === '' || resource === '' || /[^a-z0-9.-]/.test(group + version + resource))
    return undefined;
  return { api: `${group === '' ? '' : `${group}/`}${version} ${resource}`, minor: Number(minor) };
}
