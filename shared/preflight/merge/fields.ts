// The fields of kubeadm's, the kubelet's and kube-proxy's configuration, with the types that their decoders require.
// Source: https://kubernetes.io/docs/reference/config-api/.

/** The newest minor version whose types these lists were compared with. A test fails if the catalogue has a newer one. */
export const fieldsCompleteUpTo = 38;

export type Scalar = 'string' | 'boolean' | 'integer' | 'number' | 'duration' | 'arguments' | 'proxy-mode' | 'any';
/** The type of a field. `[shape]` is a list of that shape, and `{ '*': shape }` is a map with arbitrary keys. */
export type Shape = Scalar | readonly [Shape] | Fields;
export interface Fields {
  readonly [name: string]: Shape;
}

const fieldsOfType = (shape: Shape, names: string): Fields =>
  Object.fromEntries(
    names
      .trim()
      .split(/\s+/)
      .map((name) => [name, shape]),
  );
const strings = (names: string): Fields => fieldsOfType('string', names);

const taints: Shape = [strings('key value effect timeAdded')];
const featureGates: Shape = { '*': 'boolean' };
const extraEnvs: Shape = [{ ...strings('name value'), valueFrom: 'any' }];
const image = strings('imageRepository imageTag');
const localAPIEndpoint: Shape = { advertiseAddress: 'string', bindPort: 'integer' };
const logging: Shape = { format: 'string', verbosity: 'integer', ...fieldsOfType('any', 'flushFrequency vmodule options') };

const component: Fields = {
  extraArgs: 'arguments',
  extraVolumes: [{ ...strings('name hostPath mountPath pathType'), readOnly: 'boolean' }],
  extraEnvs,
};

const node: Fields = {
  dryRun: 'boolean',
  nodeRegistration: {
    ...strings('name criSocket imagePullPolicy'),
    taints,
    kubeletExtraArgs: 'arguments',
    ignorePreflightErrors: ['string'],
    imagePullSerial: 'boolean',
  },
  skipPhases: ['string'],
  patches: { directory: 'string' },
  timeouts: fieldsOfType(
    'duration',
    'controlPlaneComponentHealthCheck kubeletHealthCheck kubernetesAPICall etcdAPICall tlsBootstrap discovery upgradeManifests',
  ),
};

const init: Fields = {
  ...node,
  bootstrapTokens: [{ ...strings('token description expires'), ttl: 'duration', ...fieldsOfType(['string'], 'usages groups') }],
  localAPIEndpoint,
  certificateKey: 'string',
};

const join: Fields = {
  ...node,
  caCertPath: 'string',
  discovery: {
    bootstrapToken: { ...strings('token apiServerEndpoint'), caCertHashes: ['string'], unsafeSkipCAVerification: 'boolean' },
    file: { kubeConfigPath: 'string' },
    tlsBootstrapToken: 'string',
    timeout: 'duration',
  },
  controlPlane: { localAPIEndpoint, certificateKey: 'string' },
};

const cluster: Fields = {
  ...strings('kubernetesVersion controlPlaneEndpoint certificatesDir imageRepository clusterName encryptionAlgorithm'),
  ...fieldsOfType('duration', 'certificateValidityPeriod caCertificateValidityPeriod'),
  etcd: {
    local: {
      ...image,
      dataDir: 'string',
      extraArgs: 'arguments',
      extraEnvs,
      ...fieldsOfType(['string'], 'serverCertSANs peerCertSANs'),
    },
    external: { ...fieldsOfType(['string'], 'endpoints httpEndpoints'), ...strings('caFile certFile keyFile') },
  },
  networking: strings('serviceSubnet podSubnet dnsDomain'),
  apiServer: { ...component, certSANs: ['string'], timeoutForControlPlane: 'duration' },
  controllerManager: component,
  scheduler: component,
  dns: { ...image, disabled: 'boolean' },
  proxy: { disabled: 'boolean' },
  featureGates,
};

const kubelet: Fields = {
  ...strings(`staticPodPath podLogsDir staticPodURL address tlsCertFile tlsPrivateKeyFile tlsMinVersion healthzBindAddress
    imagePullCredentialsVerificationPolicy clusterDomain kubeletCgroups systemCgroups cgroupRoot cgroupDriver cpuManagerPolicy
    memoryManagerPolicy topologyManagerPolicy topologyManagerScope hairpinMode podCIDR resolvConf contentType containerLogMaxSize
    configMapAndSecretChangeDetectionStrategy reservedSystemCPUs showHiddenMetricsForVersion systemReservedCgroup kubeReservedCgroup
    volumePluginDir providerID containerRuntimeEndpoint imageServiceEndpoint memoryReservationPolicy
    clientCertificateKeyAlgorithm serverCertificateKeyAlgorithm`),
  ...fieldsOfType(
    'boolean',
    `enableServer rotateCertificates serverTLSBootstrap enableDebuggingHandlers enableContentionProfiling cgroupsPerQOS
    singleProcessOOMKill runOnce cpuCFSQuota serializeImagePulls mergeDefaultEvictionSettings enableControllerAttachDetach
    protectKernelDefaults makeIPTablesUtilChains failSwapOn kernelMemcgNotification enableSystemLogHandler enableSystemLogQuery
    enableProfilingHandler enableDebugFlagsHandler seccompDefault registerNode localStorageCapacityIsolation failCgroupV1`,
  ),
  ...fieldsOfType(
    'integer',
    `port readOnlyPort registryPullQPS registryBurst eventRecordQPS eventBurst healthzPort oomScoreAdj nodeLeaseDurationSeconds
    imageGCHighThresholdPercent imageGCLowThresholdPercent maxPods podPidsLimit nodeStatusMaxImages maxOpenFiles kubeAPIQPS
    kubeAPIBurst maxParallelImagePulls evictionMaxPodGracePeriod podsPerCore iptablesMasqueradeBit iptablesDropBit
    containerLogMaxFiles containerLogMaxWorkers`,
  ),
  ...fieldsOfType(
    'duration',
    `syncFrequency fileCheckFrequency httpCheckFrequency streamingConnectionIdleTimeout nodeStatusUpdateFrequency
    nodeStatusReportFrequency imageMinimumGCAge imageMaximumGCAge volumeStatsAggPeriod cpuManagerReconcilePeriod runtimeRequestTimeout
    cpuCFSQuotaPeriod evictionPressureTransitionPeriod containerLogMonitorInterval shutdownGracePeriod shutdownGracePeriodCriticalPods`,
  ),
  ...fieldsOfType(
    ['string'],
    'tlsCipherSuites preloadedImagesVerificationAllowlist clusterDNS enforceNodeAllocatable allowedUnsafeSysctls',
  ),
  ...fieldsOfType(
    { '*': 'string' },
    `cpuManagerPolicyOptions topologyManagerPolicyOptions qosReserved evictionHard evictionSoft evictionSoftGracePeriod
    evictionMinimumReclaim systemReserved kubeReserved defaultPodSysctls`,
  ),
  tlsCurvePreferences: ['integer'],
  staticPodURLHeader: { '*': ['string'] },
  authentication: {
    x509: { clientCAFile: 'string' },
    webhook: { enabled: 'boolean', cacheTTL: 'duration' },
    anonymous: { enabled: 'boolean' },
  },
  authorization: { mode: 'string', webhook: fieldsOfType('duration', 'cacheAuthorizedTTL cacheUnauthorizedTTL') },
  featureGates,
  memorySwap: { swapBehavior: 'string' },
  logging,
  shutdownGracePeriodByPodPriority: [fieldsOfType('integer', 'priority shutdownGracePeriodSeconds')],
  crashLoopBackOff: { maxContainerRestartPeriod: 'duration' },
  reservedMemory: [{ numaNode: 'integer', limits: { '*': 'any' } }],
  memoryThrottlingFactor: 'number',
  registerWithTaints: taints,
  tracing: { endpoint: 'string', samplingRatePerMillion: 'integer' },
  userNamespaces: { idsPerPod: 'integer' },
};

const periods = fieldsOfType('duration', 'syncPeriod minSyncPeriod');
const masquerading: Fields = { ...periods, masqueradeBit: 'integer', masqueradeAll: 'boolean' };

const kubeProxy: Fields = {
  ...strings(`hostnameOverride bindAddress healthzBindAddress metricsBindAddress showHiddenMetricsForVersion detectLocalMode
    clusterCIDR portRange`),
  ...fieldsOfType('boolean', 'bindAddressHardFail enableProfiling windowsRunAsService'),
  featureGates,
  mode: 'proxy-mode',
  clientConnection: { ...strings('kubeconfig acceptContentTypes contentType'), qps: 'number', burst: 'integer' },
  logging,
  iptables: { ...masquerading, localhostNodePorts: 'boolean' },
  ipvs: {
    ...periods,
    ...fieldsOfType('duration', 'tcpTimeout tcpFinTimeout udpTimeout'),
    scheduler: 'string',
    excludeCIDRs: ['string'],
    strictARP: 'boolean',
  },
  nftables: masquerading,
  winkernel: 'any',
  detectLocal: strings('bridgeInterface interfaceNamePrefix'),
  nodePortAddresses: ['string'],
  oomScoreAdj: 'integer',
  conntrack: {
    ...fieldsOfType('integer', 'maxPerCore min'),
    ...fieldsOfType('duration', 'tcpEstablishedTimeout tcpCloseWaitTimeout udpTimeout udpStreamTimeout'),
    tcpBeLiberal: 'boolean',
  },
  configSyncPeriod: 'duration',
};

/** The shape of each document, by its key below `merge.kubeadm`. */
export const documents = { init, cluster, join, kubelet, kubeProxy } as const;

export const kinds: Readonly<Record<string, string>> = {
  init: 'InitConfiguration',
  cluster: 'ClusterConfiguration',
  join: 'JoinConfiguration',
  kubelet: 'KubeletConfiguration',
  kubeProxy: 'KubeProxyConfiguration',
};

/** Fields that came after Kubernetes 1.30, by the end of their path, with their first minor version. */
export const addedFields: readonly (readonly [path: RegExp, minor: number])[] = [
  [/\.(dryRun|timeouts|imagePullSerial|extraEnvs|failCgroupV1|windowsRunAsService)$/, 31],
  [/^cluster\.(dns\.disabled|proxy|encryptionAlgorithm|(caC|c)ertificateValidityPeriod)$/, 31],
  [/^kubelet\.(singleProcessOOMKill|crashLoopBackOff)$/, 32],
  [/^kubelet\.(mergeDefaultEvictionSettings|userNamespaces|imagePullCredentials\w+|preloadedImages\w+)$/, 33],
  [/\.httpEndpoints$/, 35],
  [/^kubelet\.(memoryReservationPolicy|tlsCurvePreferences)$/, 36],
  [/^kubelet\.defaultPodSysctls$/, 37],
  [/^kubelet\.(client|server)CertificateKeyAlgorithm$/, 38],
];

/** Fields of v1beta3, which Barque writes up to Kubernetes 1.30, and their replacements in v1beta4. */
export const replacedFields: ReadonlyMap<string, string> = new Map([
  ['cluster.apiServer.timeoutForControlPlane', 'init.timeouts.controlPlaneComponentHealthCheck'],
  ['join.discovery.timeout', 'join.timeouts.discovery'],
]);
