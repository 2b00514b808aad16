import type { SiteNode } from '../../cluster/site.ts';
import type { StepDraft as Draft } from '../../plan/step-draft.ts';

/** Creates a step of a plan for a site. */
export type StepDraft = Draft<SiteNode>;
