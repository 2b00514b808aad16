import { yaml } from '../../model/text/yaml.ts';
import { practiceMark } from './network-manifests.ts';

/** The name of the application in a practice package: that of its chart, and of its manifest before `.yaml`. */
export const practiceApplication = 'hello';

/** Its manifest. @param image what its pods run */
export const applicationManifest = (image: string): string => {
  const labels = { app: practiceApplication };
  const deployment = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: practiceApplication, namespace: 'default' },
    spec: {
      replicas: 2,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: practiceApplication, image }] } },
    },
  };
  return practiceMark + yaml(deployment);
};
