import * as core from '../../plan/steps/core.ts';
import { imagesForNode, podImages } from '../../needs/images.ts';
import type { Site } from '../../cluster/site.ts';
import { archOf, imagesResource } from '../../bundle/resources.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepDraft } from './step.ts';

/** Phase 6: imports the images that each node needs and pins them, so that nothing is ever pulled. */
export function images(site: Site): StepDraft[] {
  const { spec, bundle, nodes } = site;
  const workloadImages = podImages(spec, bundle, site.daemonSetImages);
  return nodes.map((node) => ({
    phase: 'images',
    kind: core.images,
    node,
    needs: [stepId(core.runtime, node)],
    resources: [imagesResource(bundle, archOf(node), imagesForNode(node, spec, workloadImages))],
  }));
}
