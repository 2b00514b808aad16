import { yaml } from '../../../model/text/yaml.ts';

/** What is asked without a login: by Keepalived, load balancers and the kubelet, and by a node that joins with a token. */
const paths = ['/livez', '/readyz', '/healthz', '/api/v1/namespaces/kube-public/configmaps/cluster-info'];

/**
 * Lets nobody in without a login but for these paths, whatever a role binding says; undefined before 1.32, whose API server cannot tell paths
 * apart (KEP-4633).
 */
export const anonymousAccess = (minor: number): string | undefined =>
  minor < 32
    ? undefined
    : yaml({
        apiVersion: `apiserver.config.k8s.io/${minor < 34 ? 'v1beta1' : 'v1'}`,
        kind: 'AuthenticationConfiguration',
        anonymous: { enabled: true, conditions: paths.map((path) => ({ path })) },
      });
