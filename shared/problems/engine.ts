import { kind, type ProblemParams } from './define.ts';
import { describeReason } from './failure-reasons.ts';

/** Problems between the UI and the engine. */
export const engineProblems = {
  'engine.disconnected': kind<ProblemParams>({
    retry: true,
    en: () => ({
      what: 'The connection to Barque’s backend was lost',
      found: 'the backend has stopped, or this page can no longer reach it',
      expected: 'a responding backend',
      remedies: [
        'In a browser: open the URL that Barque prints in the terminal. Do not reload this page: another program may now be using its port',
        'In the desktop application: restart Barque',
        'An interrupted run can be resumed afterwards',
      ],
    }),
    zh: () => ({
      what: '与 Barque 后端的连接已断开',
      found: '后端已退出，或当前页面无法再连接到它',
      expected: '后端正常响应',
      remedies: [
        '在浏览器中：打开 Barque 打印的地址。不要重新加载页面，其他程序可能已占用原地址',
        '在桌面应用中：重新启动 Barque',
        '被中断的运行会被找回，可以继续执行',
      ],
    }),
  }),
  'engine.not-understood': kind<{ call: string; issues: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Barque’s backend rejected an invalid request',
      found: `${p.call}: ${p.issues.join('; ')}`,
      expected: 'a request from a UI of the same version',
      remedies: [
        'Reload the page: its version may differ from the backend’s',
        'Otherwise this is a bug in Barque: please report it',
      ],
    }),
    zh: (p) => ({
      what: 'Barque 后端拒绝了无效的请求',
      found: `${p.call}：${p.issues.join('；')}`,
      expected: '符合当前版本接口约定的请求',
      remedies: ['重新加载页面：它可能与后端版本不一致', '否则这是 Barque 的缺陷，请反馈'],
    }),
  }),
  'engine.folder-unreadable': kind<{ path: string; reason: string }>({
    retry: true,
    en: (p) => ({
      what: 'A folder cannot be listed',
      found: `${p.path}: ${describeReason(p.reason, 'en')}`,
      expected: 'a folder that is readable by the current user',
      remedies: ['Choose another folder', 'Correct the folder’s permissions'],
    }),
    zh: (p) => ({
      what: '无法列出目录内容',
      found: `${p.path}：${describeReason(p.reason, 'zh')}`,
      expected: '当前用户可读的目录',
      remedies: ['选择其他目录', '修正其权限'],
    }),
  }),
  // no bundle is selected
  'engine.no-package': kind<ProblemParams>({
    retry: false,
    en: () => ({
      what: 'No bundle is selected',
      found: 'this cluster has no bundle',
      expected: 'a bundle to deploy from',
      remedies: ['Select a bundle in the wizard’s Bundle step'],
    }),
    zh: () => ({
      what: '尚未选择离线包',
      found: '该集群没有指定离线包',
      expected: '部署所用的离线包',
      remedies: ['在“离线包”步骤中选择'],
    }),
  }),
  'engine.nothing-to-resume': kind<{ path: string }>({
    retry: false,
    en: (p) => ({
      what: 'There is no run to resume',
      found: `no run was started in ${p.path}`,
      expected: 'an interrupted or failed run',
      remedies: ['Start the deployment'],
    }),
    zh: (p) => ({
      what: '没有可继续的运行',
      found: `${p.path} 中没有开始过运行`,
      expected: '被中断或失败的运行',
      remedies: ['开始部署'],
    }),
  }),
  // a practice cluster has simulated nodes
  'engine.practice-newer': kind<{ schema: string; known: string }>({
    retry: false,
    en: ({ schema, known: maxSupportedSchema }) => ({
      what: 'This practice cluster was saved by a newer version of Barque',
      found: schema,
      expected: `schema ${maxSupportedSchema} or earlier`,
      remedies: ['Open it with the version of Barque that created it, or a newer one', 'Start a new practice cluster'],
    }),
    zh: ({ schema, known: maxSupportedSchema }) => ({
      what: '该集群的演练节点由更新版本的 Barque 保存',
      found: schema,
      expected: `不高于 ${maxSupportedSchema}`,
      remedies: ['用创建它的 Barque 或更新的版本打开该集群', '重新开始一次演练'],
    }),
  }),
  'engine.practice-over': kind<ProblemParams>({
    retry: false,
    en: () => ({
      what: 'The simulated nodes of this practice cluster no longer exist',
      found: 'the nodes existed only in a Barque process that has exited',
      expected: 'simulated nodes created by the running Barque process',
      remedies: ['Start a new practice cluster'],
    }),
    zh: () => ({
      what: '该集群的演练节点已不存在',
      found: '它们只存在于已退出的 Barque 进程中',
      expected: '当前 Barque 中的演练节点',
      remedies: ['重新开始一次演练'],
    }),
  }),
  'engine.fault': kind<{ call: string; reason: string }>({
    retry: true,
    en: (p) => ({
      what: 'Internal error in Barque’s backend',
      found: `${p.call}: ${p.reason}`,
      expected: 'a response or a known error',
      remedies: ['Try again', 'This is a bug in Barque: please report it with the text above'],
    }),
    zh: (p) => ({
      what: 'Barque 后端发生内部错误',
      found: `${p.call}：${p.reason}`,
      expected: '正常应答，或给出明确的问题',
      remedies: ['重试', '这是 Barque 的缺陷：请附上以上内容进行反馈'],
    }),
  }),
};
