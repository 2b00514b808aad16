import type { FileResource } from '../../plan/resources/file.ts';
import { buildClusterSteps } from './cluster-steps.ts';
import { file, hostFiles } from './host-files.ts';
import { buildHostSteps } from './host-steps.ts';
import { procedureMarkdown } from './procedure.ts';
import { procedureScript } from './script.ts';
import type { ClassicSite } from './site.ts';

/** Builds every file of the manual Kubernetes 1.10 ("classic") procedure, with paths relative to the target directory. */
export function classicDocuments(site: ClassicSite): FileResource[] {
  // drop empty command blocks, such as those for workers if there are none
  const steps = [...buildHostSteps(site), ...buildClusterSteps(site)].map((step) => ({
    ...step,
    work: step.work.filter(({ on, lines }) => on?.length !== 0 && lines.length > 0),
  }));
  return [
    file('procedure.en.md', procedureMarkdown(site, steps, 'en')),
    file('procedure.zh-CN.md', procedureMarkdown(site, steps, 'zh')),
    file('procedure.sh', procedureScript(site, steps), 0o755),
    ...site.nodes.flatMap((node) => hostFiles(site, node).map((one) => ({ ...one, path: `hosts/${node.name}${one.path}` }))),
  ];
}
