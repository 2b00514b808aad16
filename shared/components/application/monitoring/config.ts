import { yaml } from '../../../model/text/yaml.ts';

// Sources: https://prometheus.io/docs/prometheus/latest/configuration/configuration/, .../storage/;
// https://kubernetes.io/docs/concepts/cluster-administration/system-metrics/

const serviceAccountDir = '/var/run/secrets/kubernetes.io/serviceaccount';
const meta = (name: string) => `__meta_kubernetes_${name}`;
const keepIf = (label: string, regex: string) => ({ source_labels: [meta(label)], regex, action: 'keep' });
const copyLabel = (from: string, to: string) => ({ source_labels: [meta(from)], regex: '(.+)', target_label: to });

/** The pod's token goes to the API servers and the kubelets only. */
const serviceAccountAuth = (tls: object) => ({
  scheme: 'https',
  authorization: { credentials_file: `${serviceAccountDir}/token` },
  tls_config: { ca_file: `${serviceAccountDir}/ca.crt`, ...tls },
});

/** Renders prometheus.yaml. @param gigabytes the size of Prometheus's data volume; a fifth stays free for compaction */
export function prometheusConfig(gigabytes: number, verifyKubelets: boolean): string {
  const kubeletJob = (job: string, path: string) => ({
    ...{ job_name: job, metrics_path: path, kubernetes_sd_configs: [{ role: 'node' }] },
    ...serviceAccountAuth({ insecure_skip_verify: !verifyKubelets }),
  });
  return yaml({
    global: { scrape_interval: '30s' },
    storage: { tsdb: { retention: { time: '15d', size: `${gigabytes * 800}MB` } } },
    scrape_configs: [
      {
        job_name: 'api-servers',
        kubernetes_sd_configs: [{ role: 'endpointslice', namespaces: { names: ['default'] } }],
        relabel_configs: [keepIf('service_name', 'kubernetes')],
        ...serviceAccountAuth({}),
      },
      kubeletJob('kubelets', '/metrics'),
      kubeletJob('containers', '/metrics/cadvisor'),
      {
        job_name: 'pods',
        kubernetes_sd_configs: [{ role: 'pod' }],
        relabel_configs: [
          keepIf('pod_annotation_prometheus_io_scrape', 'true'),
          keepIf('pod_phase', 'Running'),
          copyLabel('pod_annotation_prometheus_io_path', '__metrics_path__'),
          {
            source_labels: [meta('pod_ip'), meta('pod_annotation_prometheus_io_port')],
            ...{ regex: '(.+);(\\d+)', replacement: '$1:$2', target_label: '__address__' },
          },
          copyLabel('namespace', 'namespace'),
          copyLabel('pod_name', 'pod'),
        ],
      },
    ],
  });
}
