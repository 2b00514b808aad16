import type { FileResource } from '../../plan/resources/file.ts';
import { clusterPoints } from './cluster-points.ts';
import { file, hostFiles } from './host-files.ts';
import { hostPoints } from './host-points.ts';
import { procedureMarkdown } from './procedure.ts';
import { procedureScript } from './script.ts';
import type { ClassicSite } from './site.ts';

/** Everything that is written for a site, by its path below the target directory. */
export function classicDocuments(site: ClassicSite): FileResource[] {
  // such as those for workers, if there are none
  const points = [...hostPoints(site), ...clusterPoints(site)].map((point) => ({
    ...point,
    work: point.work.filter(({ on, lines }) => on?.length !== 0 && lines.length > 0),
  }));
  return [
    file('procedure.en.md', procedureMarkdown(site, points, 'en')),
    file('procedure.zh-CN.md', procedureMarkdown(site, points, 'zh')),
    file('procedure.sh', procedureScript(site, points), 0o755),
    ...site.nodes.flatMap((node) => hostFiles(site, node).map((one) => ({ ...one, path: `hosts/${node.name}${one.path}` }))),
  ];
}
