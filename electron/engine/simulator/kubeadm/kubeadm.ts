import { KubeadmError } from './error.ts';
import { parseInitDocuments, parseJoinDocument } from './config.ts';
import { init } from './init.ts';
import { joinNode } from './join.ts';
import { controlPlanePhase, etcdPhase, kubeletConfigPhase } from './phases.ts';
import { token } from './token.ts';
import type { Program } from '../program/program.ts';

/** Simulates kubeadm init, join, token and the phases that Barque uses to change settings, with realistic output and duration. */
export const kubeadm: Program = async (call) => {
  const [, verb = '', ...rest] = call.argv;
  const option = (name: string): string[] =>
    rest.flatMap((word, i) =>
      word === name ? [rest[i + 1] ?? ''] : word.startsWith(`${name}=`) ? [word.slice(name.length + 1)] : [],
    );
  if (verb === 'version') {
    call.print('v1.34.4\n');
    return 0;
  }
  const text = call.machine.files.text(option('--config')[0] ?? '') ?? '';
  const ignored = option('--ignore-preflight-errors').flatMap((names) => names.split(',').map((name) => name.toLowerCase()));
  const skipped = option('--skip-phases').flatMap((names) => names.split(','));
  try {
    const [, phase = ''] = /^(phase \S+ \S+|node phase \S+)/.exec(rest.join(' ')) ?? [];
    const [, component] = /^phase control-plane (\S+)$/.exec(phase) ?? [];
    if (verb === 'init' && component !== undefined)
      await controlPlanePhase(call, component, requireDocument(parseInitDocuments(text)));
    else if (verb === 'init' && phase === 'phase etcd local') await etcdPhase(call, requireDocument(parseInitDocuments(text)));
    else if (verb === 'upgrade' && phase === 'node phase kubelet-config')
      await kubeletConfigPhase(call, option('--kubeconfig')[0]);
    else if (verb === 'init') await init(call, requireDocument(parseInitDocuments(text)), ignored);
    else if (verb === 'join') await joinNode(call, requireDocument(parseJoinDocument(text)), ignored, skipped);
    else if (verb === 'token') token(call, option);
    else throw new KubeadmError(`the simulator does not support kubeadm ${verb}`);
    return 0;
  } catch (error) {
    if (!(error instanceof KubeadmError)) throw error;
    call.printError(`${error.message}\nTo see the stack trace of this error execute with --v=5 or higher\n`);
    return error.status;
  }
};

function requireDocument<T>(document: T | undefined): T {
  if (document === undefined) throw new KubeadmError('error: no configuration of a known kind in the file', 3);
  return document;
}
