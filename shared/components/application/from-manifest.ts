import { layout } from '../../model/layout.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { yaml } from '../../model/text/yaml.ts';
import { type BundledManifest, manifestFaults, manifestFor, podsIn } from '../bundled-manifest.ts';
import type { Place } from '../component.ts';
import type { ApplicationPart } from './application.ts';

/** How long the pods of one manifest may take to become Ready, in seconds. */
const patience = 300;

/** Where a master has the manifest of an application. */
const manifestPath = (file: string): string => `${layout.manifests}/application-${file}`;

/** Applies objects that Barque has made. */
export const applied = (file: string, ...objects: readonly object[]): Resource => ({
  kind: 'manifest',
  path: manifestPath(file),
  content: yaml(...objects),
});

/** Waits until the pods of these Deployments and the like are Ready. */
export const awaited = (namespace: string, of: readonly string[]): Resource => ({
  kind: 'proof',
  proof: { name: 'system-pods-ready', namespaces: [namespace], of },
  timeoutSeconds: patience,
});

/** The part of an application whose manifest comes with the bundle: it is applied, and its pods are awaited. */
export const fromManifest = (of: BundledManifest<Pick<Place, 'bundle'>>): ApplicationPart => ({
  images: (bundle) => podsIn(bundle, of).images,
  faults: (bundle) => manifestFaults({ bundle }, of),
  resources: ({ bundle }) => {
    const { workloads } = podsIn(bundle, of);
    return [
      { kind: 'manifest', path: manifestPath(of.file), content: manifestFor({ bundle }, of) },
      ...[...new Set(workloads.map(({ namespace }) => namespace))].map((namespace) => {
        const names = workloads.filter((one) => one.namespace === namespace).map(({ name }) => name);
        return awaited(namespace, names);
      }),
    ];
  },
});
