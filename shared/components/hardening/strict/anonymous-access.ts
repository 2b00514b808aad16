import { yaml } from '../../../model/text/yaml.ts';

/** The paths that are requested anonymously: by Keepalived, load balancers, the kubelet, and a node that joins with a token. */
const paths = ['/livez', '/readyz', '/healthz', '/api/v1/namespaces/kube-public/configmaps/cluster-info'];

/**
 * Limits anonymous access to these paths, regardless of role bindings. Undefined before 1.32, whose API server cannot do that
 * (KEP-4633).
 */
export const anonymousAccess = (minor: number): string | undefined =>
  minor < 32
    ? undefined
    : yaml({
        apiVersion: `apiserver.config.k8s.io/${minor < 34 ? 'v1beta1' : 'v1'}`,
        kind: 'AuthenticationConfiguration',
        anonymous: { enabled: true, conditions: paths.map((path) => ({ path })) },
      });
