import { kind, list, type SamplesOf } from '../../problems/define.ts';

/** Problems of reading pods and logs. */
export const diagnosticsProblems = {
  'diagnostics.no-api': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'Pods and events could not be listed',
      found: 'no API server responded',
      expected: 'a responding API server',
      remedies: [
        { cli: 'Check the control plane with `barque status`', ui: 'Check the control plane on the “Overview” page' },
        {
          cli: 'Logs are available without the API server: `barque logs --node NODE` lists a node’s logs',
          ui: 'Logs are available without the API server: open “Logs” and select a node',
        },
      ],
    }),
    zh: () => ({
      what: '无法列出 Pod 和事件',
      found: '没有 API server 响应查询',
      expected: '至少一个 API server 正常响应',
      remedies: [
        { cli: '用 `barque status` 检查控制平面', ui: '在“概览”页面检查控制平面' },
        {
          cli: '查看日志不需要 API server：`barque logs --node 节点` 列出该节点的日志',
          ui: '查看日志不需要 API server：打开“日志”页面并选择节点',
        },
      ],
    }),
  }),
  'diagnostics.no-pod': kind<{ pod: string }>({
    retry: false,
    en: (p) => ({
      what: `The pod ${p.pod} was not found`,
      found: 'no pod with this name in the namespace',
      expected: 'an existing pod',
      remedies: [
        {
          cli: 'The pod may have been replaced: `barque diagnose` lists the pods that are not ready',
          ui: 'The pod may have been replaced: “Diagnostics” lists the pods that are not ready',
        },
      ],
    }),
    zh: (p) => ({
      what: `未找到 Pod ${p.pod}`,
      found: '该命名空间中没有这个名称的 Pod',
      expected: '已存在的 Pod',
      remedies: [
        { cli: '它可能已被替换：`barque diagnose` 会列出未就绪的 Pod', ui: '它可能已被替换：“诊断”页面会列出未就绪的 Pod' },
      ],
    }),
  }),
  'logs.not-found': kind<{ log: string }>({
    retry: true,
    en: (p) => ({
      what: `No log found for ${p.log}`,
      found: 'no log file on any node that Barque manages',
      expected: 'a container that has started',
      remedies: [
        'If the container has not started, check the pod’s events for the cause',
        'Deleting a pod also deletes its logs',
      ],
    }),
    zh: (p) => ({
      what: `没有 ${p.log} 的日志`,
      found: 'Barque 管理的节点上没有对应的日志文件',
      expected: '已启动过的容器',
      remedies: ['如果容器尚未启动，请在 Pod 的事件中查看原因', 'Pod 删除后，其日志也会被删除'],
    }),
  }),
  'logs.no-previous': kind<{ log: string }>({
    retry: false,
    en: (p) => ({
      what: `No previous container log found for ${p.log}`,
      found: 'only the log of the newest container',
      expected: 'a container that was restarted, and whose log the kubelet has kept',
      remedies: ['Read the newest container’s log: it remains available after the container exits'],
    }),
    zh: (p) => ({
      what: `没有 ${p.log} 上一个容器的日志`,
      found: '只有最新容器的日志',
      expected: '容器重启过，且 kubelet 保留了之前的日志',
      remedies: ['请查看最新容器的日志：容器退出后该日志仍会保留'],
    }),
  }),
  'logs.several-containers': kind<{ pod: string; containers: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: `The pod ${p.pod} has several containers`,
      found: list(p.containers),
      expected: 'the name of one container',
      remedies: [{ cli: 'Choose one with `--container`', ui: 'Select a container' }],
    }),
    zh: (p) => ({
      what: `Pod ${p.pod} 有多个容器`,
      found: list(p.containers, '、'),
      expected: '一个容器的名称',
      remedies: [{ cli: '用 `--container` 指定其中一个', ui: '请选择一个容器' }],
    }),
  }),
};

export const diagnosticsSamples: SamplesOf<typeof diagnosticsProblems> = {
  'diagnostics.no-api': [{}],
  'diagnostics.no-pod': [{ pod: 'shop/web-0' }],
  'logs.not-found': [{ log: 'shop/web-0' }],
  'logs.no-previous': [{ log: 'shop/web-0/web' }],
  'logs.several-containers': [{ pod: 'shop/web-0', containers: ['web', 'proxy'] }],
};
