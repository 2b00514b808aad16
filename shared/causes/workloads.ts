import * as admission from './admission.ts';
import * as api from './api.ts';
import * as containerd from './containerd.ts';
import * as gpus from './gpus.ts';
import * as host from './host.ts';
import * as pulls from './image-pulls.ts';
import type { KnownCause } from './known-cause.ts';
import * as kubelet from './kubelet.ts';
import * as network from './network.ts';
import { findCauses, type RecognisedCause } from './recognise.ts';
import * as volumes from './volumes.ts';

// Known causes of a failing workload, pod or claim, in what Kubernetes reports about it.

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

const commandNotExecutable: KnownCause = {
  id: 'container-command-not-executable',
  source: 'runc',
  pattern: /exec:? "?([\w./-]{1,200})"?: (?:permission denied|is a directory)/,
  messages: {
    en: (command = '') => ({
      what: `The container’s command ${command} is not executable`,
      remedies: [
        'Make the file executable for the container’s user, in the image or in the volume that it comes from, or correct the command',
      ],
    }),
    zh: (command = '') => ({
      what: `容器的启动命令 ${command} 不可执行`,
      remedies: ['在镜像或其所在的卷中，为容器的用户添加该文件的执行权限，或更正启动命令'],
    }),
  },
};

const automaticTaints = {
  en: 'Kubernetes sets the taints `node.kubernetes.io/…` on a node that is NotReady, cordoned or under pressure: check that node first',
  zh: '`node.kubernetes.io/…` 污点由 Kubernetes 在节点未就绪、被封锁或资源紧张时设置：请先检查该节点',
};

/** Only if no node was ruled out for another reason. */
const taintsNotTolerated: KnownCause = {
  id: 'untolerated-taint',
  source: 'Kubernetes',
  pattern:
    /^(?!.*(?:\{node\.kubernetes\.io\/|Insufficient|Too many pods|node\(s\) (?!had untolerated|were unschedulable))).*?(?:\(taints of the nodes: ([\w.=/, -]{1,600})\)|had untolerated taint \{([\w./-]{1,253}))/,
  messages: {
    en: (taints = '') => ({
      what: `Every node has a taint that the pod does not tolerate; the taints include ${taints}`,
      remedies: [
        'Add a toleration to the workload, or remove the taint from a node',
        ...(taints.includes('node.kubernetes.io/') ? [automaticTaints.en] : []),
      ],
    }),
    zh: (taints = '') => ({
      what: `每个节点都有 Pod 不容忍的污点，节点的污点包括 ${taints}`,
      remedies: [
        '为工作负载添加容忍度，或移除某个节点的污点',
        ...(taints.includes('node.kubernetes.io/') ? [automaticTaints.zh] : []),
      ],
    }),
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
  // with another reason it has never run, or was lost with its node
  pattern: /^container ([\w.-]{1,63}) exited with code (\d{1,3}) \((?:Error|Completed|)\)/,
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
      what: `The container’s ${probe.toLowerCase()} probe fails${probe === 'Readiness' ? '' : ', and the kubelet kills a container that keeps failing it'}`,
      remedies: ['Read the container’s log', 'Check the probe’s port, path and delays in the workload'],
    }),
    zh: (probe = '') => ({
      what: `容器的 ${probe} 探针失败${probe === 'Readiness' ? '' : '，持续失败时 kubelet 会终止该容器'}`,
      remedies: ['查看容器的日志', '检查工作负载中探针的端口、路径和延时'],
    }),
  },
};

/**
 * What a line is about; the first that matches. The same words mean different things in each: a probe or a termination message
 * may quote any error of the application, and a certificate may be that of a registry, a webhook or the API server.
 */
const topics = [
  ['node', /^node \S+ is NotReady: /],
  ['creation', /^(?:FailedCreate|ReplicaFailure): /],
  ['readiness', /^(?:Unhealthy: )?(?:\(combined from similar events\): )?Readiness probe /],
  ['liveness', /^Unhealthy: |^(?:Liveness|Startup) probe /],
  ['exit', /^container \S+ exited with code -?\d+ \((?!StartError|ContainerCannotRun)/],
  ['storage', /^(?:PersistentVolumeClaim |ProvisioningFailed: |FailedBinding: )/],
  ['pull', /[Ff]ailed to pull|Back-off pulling image|Container image "|failed to get sandbox image/],
  ['mount', /^Failed(?:Mount|MapVolume|AttachVolume): /],
] as const;
/** `setup` is all else: scheduling, the sandbox, the start of a container, an eviction. */
type Topic = (typeof topics)[number][0] | 'setup';

const topicOf = (line: string): Topic => topics.find(([, pattern]) => pattern.test(line))?.[0] ?? 'setup';

const gpuDriverCauses = [gpus.driverMismatch, gpus.driverNotLoaded, gpus.cudaTooNew];

/** cilium/cilium#35440. Any other program may fail in these words at another server, or because of a NetworkPolicy. */
const ciliumWithoutApi: KnownCause = {
  ...network.servicesUnreachable,
  pattern:
    /Unable to contact k8s api-server.{1,400}(?<!proxyconnect tcp: )dial tcp ([\d.]{5,13}\.1):443: (?:i\/o timeout|connect: (?:no route to host|connection refused))/,
};

/** The causes that are looked for in each topic. Root causes come before their symptoms, and specific ones before general ones. */
const searches: readonly (readonly [Topic, readonly KnownCause[]])[] = [
  ['node', [kubelet.nodeNotReporting, host.diskFull, kubelet.runtimeHangs, network.podNetworkMissing]],
  ['creation', [admission.deniedByPolicy, admission.webhookCertificate, api.webhookUnreachable, admission.podSecurity]],
  ['creation', [admission.quotaExceeded, admission.quotaNeedsResources, admission.outsideLimitRange]],
  ['creation', [admission.serviceAccountMissing, admission.classMissing]],
  ['pull', [host.diskFull, host.wrongArchitecture, containerd.registryPlainHttp]],
  ['pull', [pulls.registryUntrusted, pulls.registryNameMismatch, pulls.registryCertificateExpired]],
  ['pull', [pulls.registryForbids, pulls.registryWantsCredentials, containerd.sandboxImageMissing]],
  ['pull', [pulls.imageNotPulled, pulls.registryUnreachable]],
  ['storage', [api.storageClassMissing, noStorageClass]],
  ['mount', [volumes.mountHelperMissing, volumes.nfsRefuses, volumes.nfsUnreachable, objectMissing]],
  ['setup', [host.diskFull, host.inotifyLimit, host.wrongArchitecture, containerd.cgroupPathMismatch, kubelet.resolvConfMissing]],
  ['setup', [network.staleBridgeAddress, network.cniPluginMissing, network.podAddressesExhausted, network.servicesUnreachable]],
  ['setup', [network.calicoUnauthorized, network.calicoNotRunning, network.ciliumNotRunning, network.flannelNotRunning]],
  ['setup', [network.podNetworkMissing, gpus.runtimeMissing, gpus.toolkitTooOld, gpus.deviceNotDescribed, gpus.noHealthyGpu]],
  ['setup', gpuDriverCauses],
  ['setup', [api.storageClassMissing, noStorageClass, objectMissing, api.insufficientResources]],
  ['setup', [commandMissing, commandNotExecutable, evicted, kubelet.diskPressure, kubelet.memoryPressure]],
  ['exit', [oomKilled, host.inotifyLimit, host.wrongArchitecture]],
  ['exit', [...gpuDriverCauses, ciliumWithoutApi, volumes.nfsNotWritable]],
  ['liveness', [probeFails]],
  ['exit', [containerExited]],
  ['readiness', [probeFails]],
  ['setup', [taintsNotTolerated, api.untoleratedNodeTaint, api.claimUnbound]],
];

export const workloadCauses: readonly KnownCause[] = [...new Set(searches.flatMap(([, causes]) => causes))];

/** The most specific known cause in the evidence of a workload, a pod or a claim. */
export const findWorkloadCause = (evidence: readonly string[]): RecognisedCause | undefined =>
  searches.flatMap(([topic, causes]) =>
    findCauses(
      evidence.filter((line) => topicOf(line) === topic),
      causes,
    ),
  )[0];
