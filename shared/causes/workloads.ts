import * as api from './api.ts';
import * as containerd from './containerd.ts';
import * as host from './host.ts';
import type { KnownCause } from './known-cause.ts';
import * as kubelet from './kubelet.ts';
import * as network from './network.ts';
import { findCauses, type RecognisedCause } from './recognise.ts';

// Known causes of a pod that is not ready or a claim that is not bound, in what Kubernetes reports about it.

const imageNotPulled: KnownCause = {
  id: 'workload-image-missing',
  source: 'kubelet',
  pattern: containerd.imageMissing.pattern,
  messages: {
    en: (image = '') => ({
      what: `The image ${image} is not on the node and cannot be pulled`,
      remedies: [
        'Check the image’s name and tag',
        'Without internet access, add the image to the bundle and apply the bundle, or push the image to a registry that the nodes can reach',
      ],
    }),
    zh: (image = '') => ({
      what: `节点上没有镜像 ${image}，也无法拉取`,
      remedies: ['检查镜像的名称和标签', '无法访问互联网时，请将镜像加入离线包并应用，或推送到节点可以访问的镜像仓库'],
    }),
  },
};

const noStorageClass: KnownCause = {
  id: 'no-default-storage-class',
  source: 'Kubernetes',
  pattern: /no persistent volumes available for this claim and no storage class is set/,
  messages: {
    en: () => ({
      what: 'The PersistentVolumeClaim has no StorageClass, and no PersistentVolume matches it',
      remedies: [
        'Give the cluster a default StorageClass, such as the add-on `local-path` or `nfs`',
        'Or create a PersistentVolume that matches the claim',
      ],
    }),
    zh: () => ({
      what: 'PersistentVolumeClaim 没有 StorageClass，也没有与之匹配的 PersistentVolume',
      remedies: ['为集群提供默认 StorageClass，例如附加组件 `local-path` 或 `nfs`', '或创建与之匹配的 PersistentVolume'],
    }),
  },
};

const objectMissing: KnownCause = {
  id: 'referenced-object-missing',
  source: 'Kubernetes',
  pattern: /\b(secret|configmap|persistentvolumeclaim) "([\w.-]{1,253})" not found/,
  messages: {
    en: (kind = '', name = '') => ({
      what: `The pod needs the ${kind} ${name}, which does not exist`,
      remedies: ['Create the missing object in the pod’s namespace, or correct its name in the workload'],
    }),
    zh: (kind = '', name = '') => ({
      what: `Pod 引用的 ${kind} ${name} 不存在`,
      remedies: ['在 Pod 所在的命名空间中创建它，或更正工作负载中引用的名称'],
    }),
  },
};

const commandMissing: KnownCause = {
  id: 'container-command-missing',
  source: 'runc',
  pattern: /exec: "([\w./-]{1,200})": (?:executable file not found|stat \S{1,200} no such file)/,
  messages: {
    en: (command = '') => ({
      what: `The container’s command ${command} is not in its image`,
      remedies: ['Correct the command or the image in the workload'],
    }),
    zh: (command = '') => ({ what: `镜像中没有容器的启动命令 ${command}`, remedies: ['更正工作负载中的启动命令或镜像'] }),
  },
};

const oomKilled: KnownCause = {
  id: 'container-oom-killed',
  source: 'kubelet',
  pattern: /^container ([\w.-]{1,63}) exited with code \d{1,3} \(OOMKilled\)/,
  messages: {
    en: (container = '') => ({
      what: `The container ${container} ran out of memory and was killed`,
      remedies: [
        'Raise the container’s memory limit, or reduce its memory use',
        'If the container has no memory limit, check the node’s free memory',
      ],
    }),
    zh: (container = '') => ({
      what: `容器 ${container} 因内存不足被终止`,
      remedies: ['调高其内存上限，或降低其内存用量', '如果未设置内存上限，请检查节点的可用内存'],
    }),
  },
};

const evicted: KnownCause = {
  id: 'pod-evicted',
  source: 'kubelet',
  pattern: /The node was low on resource: ([\w-]{1,40})/,
  messages: {
    en: (resource = '') => ({
      what: `The pod was evicted because its node was low on ${resource}`,
      remedies: ['Free up this resource on the node', 'An evicted pod does not start again: delete it once it has been replaced'],
    }),
    zh: (resource = '') => ({
      what: `节点的 ${resource} 不足，Pod 被驱逐`,
      remedies: ['在节点上释放该资源', '被驱逐的 Pod 不会再启动：确认已有新的 Pod 后将其删除'],
    }),
  },
};

const containerExited: KnownCause = {
  id: 'container-exited',
  source: 'kubelet',
  pattern: /^container ([\w.-]{1,63}) exited with code (\d{1,3}) /,
  messages: {
    en: (container = '', code = '') => ({
      what: `The container ${container} exited with code ${code}`,
      remedies: ['Read the last lines of the container’s log'],
    }),
    zh: (container = '', code = '') => ({ what: `容器 ${container} 已退出，退出码 ${code}`, remedies: ['查看其日志的最后几行'] }),
  },
};

const probeFails: KnownCause = {
  id: 'probe-fails',
  source: 'kubelet',
  pattern: /\b(Readiness|Liveness|Startup) probe (?:failed|errored)/,
  messages: {
    en: (probe = '') => ({
      what: `The container’s ${probe.toLowerCase()} probe fails`,
      remedies: ['Read the container’s log', 'Check the probe’s port, path and delays in the workload'],
    }),
    zh: (probe = '') => ({
      what: `容器的 ${probe} 探针失败`,
      remedies: ['查看容器的日志', '检查工作负载中探针的端口、路径和延时'],
    }),
  },
};

/** Root causes come before their symptoms. */
export const workloadCauses: readonly KnownCause[] = [
  ...[kubelet.nodeNotReporting, host.diskFull, host.inotifyLimit, host.wrongArchitecture],
  ...[containerd.registryPlainHttp, containerd.registryRefuses, containerd.sandboxImageMissing, imageNotPulled],
  ...[network.staleBridgeAddress, network.cniPluginMissing, network.podAddressesExhausted],
  ...[network.flannelNotRunning, network.podNetworkMissing],
  ...[api.storageClassMissing, noStorageClass, objectMissing, api.insufficientResources],
  ...[commandMissing, oomKilled, evicted, containerExited, probeFails, api.untoleratedNodeTaint, api.claimUnbound],
];

/** The most likely known cause in the evidence of a pod or a claim. */
export const findWorkloadCause = (evidence: readonly string[]): RecognisedCause | undefined =>
  findCauses(evidence, workloadCauses)[0];
