import type { KnownCause } from './known-cause.ts';

// Why the API server refuses to create a workload's pods.

export const deniedByPolicy: KnownCause = {
  id: 'admission-denied',
  source: 'Kubernetes',
  pattern:
    /admission webhook "([\w.-]{1,253})" denied the request|ValidatingAdmissionPolicy '([\w.-]{1,253})' (?:with binding '[\w.-]{1,253}' )?denied request/,
  messages: {
    en: (name = '') => ({
      what: `The admission webhook or policy ${name} rejects the pods`,
      remedies: ['Change the workload as the message demands, or have the policy exempt it'],
    }),
    zh: (name = '') => ({
      what: `准入 webhook 或策略 ${name} 拒绝了这些 Pod`,
      remedies: ['按消息中的要求修改工作负载，或在策略中将其豁免'],
    }),
  },
};

export const webhookCertificate: KnownCause = {
  id: 'webhook-certificate',
  source: 'TLS',
  pattern: /failed calling webhook "([\w.-]{1,253})".{1,800}x509: /,
  messages: {
    en: (name = '') => ({
      what: `The API server does not accept the certificate of the admission webhook ${name}`,
      remedies: [
        'Renew the webhook’s certificate, and check that `caBundle` in its webhook configuration is the CA that signed it',
      ],
    }),
    zh: (name = '') => ({
      what: `API server 不接受准入 webhook ${name} 的证书`,
      remedies: ['续期该 webhook 的证书，并确认其 webhook 配置中的 `caBundle` 是签发该证书的 CA'],
    }),
  },
};

export const quotaExceeded: KnownCause = {
  id: 'quota-exceeded',
  source: 'Kubernetes',
  pattern: /is forbidden: exceeded quota: ([\w.-]{1,253})/,
  messages: {
    en: (quota = '') => ({
      what: `The workload would exceed the ResourceQuota ${quota}`,
      remedies: ['Raise the quota, request less, or remove what the namespace does not need'],
    }),
    zh: (quota = '') => ({
      what: `工作负载将超出 ResourceQuota ${quota}`,
      remedies: ['提高配额、减少资源请求，或删除命名空间中不需要的对象'],
    }),
  },
};

export const quotaNeedsResources: KnownCause = {
  id: 'quota-needs-resources',
  source: 'Kubernetes',
  pattern: /is forbidden: failed quota: ([\w.-]{1,253}): must specify/,
  messages: {
    en: (quota = '') => ({
      what: `The ResourceQuota ${quota} requires requests or limits that the pods do not set`,
      remedies: ['Set them for every container, also for init containers, or give the namespace a LimitRange with defaults'],
    }),
    zh: (quota = '') => ({
      what: `ResourceQuota ${quota} 要求设置 requests 或 limits，但 Pod 未设置`,
      remedies: ['为每个容器（包括 init 容器）设置这些值，或为命名空间创建带默认值的 LimitRange'],
    }),
  },
};

export const outsideLimitRange: KnownCause = {
  id: 'outside-limit-range',
  source: 'Kubernetes',
  pattern: /is forbidden: \[?(?:m(?:in|ax)imum ([\w./-]{1,63}) usage|([\w./-]{1,63}) max limit to request ratio) per /,
  messages: {
    en: (resource = '') => ({
      what: `The workload’s ${resource} request or limit is outside the namespace’s LimitRange`,
      remedies: ['Change the requests and limits in the workload, or the LimitRange'],
    }),
    zh: (resource = '') => ({
      what: `工作负载的 ${resource} 请求或上限不符合命名空间的 LimitRange`,
      remedies: ['修改工作负载的 requests 和 limits，或修改 LimitRange'],
    }),
  },
};

export const podSecurity: KnownCause = {
  id: 'pod-security',
  source: 'Kubernetes',
  pattern: /is forbidden: violates PodSecurity "(\w{1,20})/,
  messages: {
    en: (level = '') => ({
      what: `The pods violate the Pod Security level ${level}, which their namespace enforces`,
      remedies: [
        'Change the settings that the message names',
        'If the workload needs them, lower the level with the namespace’s label `pod-security.kubernetes.io/enforce`',
      ],
    }),
    zh: (level = '') => ({
      what: `Pod 违反了所在命名空间强制执行的 Pod 安全级别 ${level}`,
      remedies: [
        '修改消息中列出的设置',
        '如果工作负载确实需要这些设置，用命名空间的标签 `pod-security.kubernetes.io/enforce` 降低级别',
      ],
    }),
  },
};

export const serviceAccountMissing: KnownCause = {
  id: 'service-account-missing',
  source: 'Kubernetes',
  pattern: /error looking up service account \S{1,320} serviceaccount "([\w.-]{1,253})" not found/,
  messages: {
    en: (name = '') => ({
      what: `The pods need the ServiceAccount ${name}, which does not exist`,
      remedies: [
        name === 'default'
          ? 'Check that `kube-controller-manager` is running: it creates this ServiceAccount'
          : 'Create it in the workload’s namespace, or correct `serviceAccountName`',
      ],
    }),
    zh: (name = '') => ({
      what: `Pod 引用的 ServiceAccount ${name} 不存在`,
      remedies: [
        name === 'default'
          ? '检查 `kube-controller-manager` 是否在运行：该 ServiceAccount 由它创建'
          : '在工作负载所在的命名空间中创建它，或更正 `serviceAccountName`',
      ],
    }),
  },
};

export const classMissing: KnownCause = {
  id: 'pod-class-missing',
  source: 'Kubernetes',
  pattern: /no (PriorityClass) with name ([\w.-]{1,253}) was found|pod rejected: (RuntimeClass) "([\w.-]{1,253})" not found/,
  messages: {
    en: (kind = '', name = '') => ({
      what: `The pods need the ${kind} ${name}, which does not exist`,
      remedies: ['Create it, or correct its name in the workload'],
    }),
    zh: (kind = '', name = '') => ({
      what: `Pod 引用的 ${kind} ${name} 不存在`,
      remedies: ['创建它，或更正工作负载中引用的名称'],
    }),
  },
};
