// Parts of Prometheus's configuration that the add-ons `monitoring` and `alerts` share.
// Source: https://prometheus.io/docs/prometheus/latest/configuration/configuration/
import { tags } from '../../catalog/releases.ts';

export const prometheusImage = {
  repository: 'quay.io/prometheus/prometheus',
  published: { tag: tags.prometheus, licence: 'Apache-2.0' },
} as const;

const serviceAccountDir = '/var/run/secrets/kubernetes.io/serviceaccount';

export const meta = (name: string): string => `__meta_kubernetes_${name}`;
export const keepIf = (label: string, regex: string): object => ({ source_labels: [meta(label)], regex, action: 'keep' });
export const copyLabel = (from: string, to: string): object => ({ source_labels: [meta(from)], regex: '(.+)', target_label: to });

/** The pod's token goes to the API servers and the kubelets only. */
export const serviceAccountAuth = (tls: object): object => ({
  scheme: 'https',
  authorization: { credentials_file: `${serviceAccountDir}/token` },
  tls_config: { ca_file: `${serviceAccountDir}/ca.crt`, ...tls },
});
