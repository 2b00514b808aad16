import { z } from 'zod';
import { withFormat } from '../../../model/format.ts';
import { clusterName as objectName } from '../../../model/scalars.ts';
import { setting } from '../../../model/setting.ts';
import { hashRevision } from '../../../model/text/revision.ts';
import { application, verifyKubeletsSetting } from '../application.ts';
import { rbacRule, readVerbs, deployController, controllerService } from '../controller.ts';
import { prometheusImage } from '../prometheus.ts';
import { prometheusConfig } from './config.ts';

const name = 'monitoring';
const { repository } = prometheusImage;
const port = 9090;
const metadata = { name, namespace: name };

/** Prometheus, which scrapes the API servers, the kubelets, cAdvisor, and pods with the `prometheus.io/scrape` annotation. */
export const monitoring = application({
  id: name,
  schema: z.strictObject({
    kind: z.literal(name),
    storageClass: setting(objectName.optional(), {
      about: {
        en: 'the StorageClass for the Prometheus volume; without one, metrics are lost when the pod is recreated',
        zh: '其存储卷的存储类；不指定时，数据随 Pod 一起丢失',
      },
    }),
    gigabytes: setting(z.int(withFormat('count')).min(1, withFormat('count')).max(1000, withFormat('count')).default(10), {
      about: { en: 'disk space for metrics', zh: '监控数据可用的空间' },
    }),
    verifyKubelets: verifyKubeletsSetting,
  }),
  name: { en: 'Monitoring (Prometheus)', zh: '监控（Prometheus）' },
  fields: {},
  images: [prometheusImage],
  steps: [],
  addOn: { manifests: [], requires: {} },
  resolve: ({ storageClass, gigabytes, verifyKubelets }) => {
    const config = prometheusConfig(gigabytes, verifyKubelets);
    const storage = `${gigabytes}Gi`;
    // a PVC's StorageClass is immutable, and often its size too, so a change needs a PVC with a new name
    const claimName = `${name}-${storageClass ?? ''}-${gigabytes}`;
    const claim = {
      ...{ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { ...metadata, name: claimName } },
      spec: { storageClassName: storageClass, accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
    };
    const data = storageClass === undefined ? { emptyDir: { sizeLimit: storage } } : { persistentVolumeClaim: { claimName } };
    return {
      images: () => [repository],
      apiClients: [{ namespace: name, container: name }],
      findProblems: () => [],
      resources: ({ bundle }) =>
        deployController(bundle, {
          ...{ name, repository, replicas: 1 },
          rules: [
            rbacRule(readVerbs, '', 'nodes', 'pods', 'services'),
            rbacRule(readVerbs, 'discovery.k8s.io', 'endpointslices'),
            rbacRule(['get'], '', 'nodes/metrics'),
            { nonResourceURLs: ['/metrics'], verbs: ['get'] },
          ],
          container: {
            args: ['--config.file=/etc/monitoring/prometheus.yaml', '--storage.tsdb.path=/data'],
            readinessProbe: { httpGet: { path: '/-/ready', port }, periodSeconds: 2, timeoutSeconds: 2 },
            resources: { requests: { cpu: '100m', memory: '512Mi' } },
            volumeMounts: [
              { name: 'config', mountPath: '/etc/monitoring' },
              { name: 'data', mountPath: '/data' },
            ],
          },
          pod: {
            volumes: [
              { name: 'config', configMap: { name } },
              { name: 'data', ...data },
            ],
          },
          // restarts the pod when the configuration changes: Prometheus reads it only at start-up
          annotations: { 'barque/settings': hashRevision(config) },
          objects: [
            { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { 'prometheus.yaml': config } },
            ...(storageClass === undefined ? [] : [claim]),
            controllerService(name, { ports: [{ port }] }),
          ],
        }),
    };
  },
});
