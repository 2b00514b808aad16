import type { Site } from '../../cluster/site.ts';
import { type ComparedPart, interrupts } from '../../health/outdated/compare.ts';
import { needOf } from '../../health/outdated/findings.ts';
import { partId } from '../../health/outdated/part.ts';
import { combineDirections } from '../../health/outdated/versions.ts';
import type { LocalizedText } from '../../model/language.ts';
import { layout } from '../../model/layout.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { discardedBeforeUpdate, keepCopies } from '../discarded.ts';
import { type DuePart, listRequested, withImages } from '../planner/parts/due.ts';

/** What an apply may update besides that which its spec asks for. */
export interface UpdatePolicy {
  /** `none`: the cluster is in no state for it. `quiet`: what needs no consent. */
  readonly updates: 'none' | 'quiet' | 'all';
  readonly discardsEdits: boolean;
  /** The ids of the parts whose update an earlier run has begun. */
  readonly begun: readonly string[];
}

export interface Updates {
  readonly due: readonly DuePart[];
  /** Those that are due because they are outdated. */
  readonly chosen: readonly DuePart[];
  /** The outdated parts that stay so: for the policy, or for an edit. */
  readonly held: readonly ComparedPart[];
  readonly edited: readonly ComparedPart[];
  /** Those that stay because the bundle is not known to be newer than what it would replace. */
  readonly notNewer: readonly ComparedPart[];
  /** The names of the chosen parts that the bundle may take back to an older version. */
  readonly mayGoBack: readonly string[];
  /** The names of the parts whose settings the spec changes, and of which the bundle has an older version. */
  readonly goBack: readonly string[];
}

type Decision = Exclude<keyof Updates, 'mayGoBack' | 'goBack'>;

const hasOlderVersion = ({ outdated }: ComparedPart): boolean => outdated.some(({ direction }) => direction === 'older');

const isProgram = (path: string): boolean => [layout.bin, layout.cniBin].some((directory) => path.startsWith(`${directory}/`));

/** Copies the files that may hold an edit. */
const keepUnknownFiles = ({ outdated }: ComparedPart): Resource[] =>
  keepCopies(
    'update-keep',
    outdated.flatMap(({ what: path, unknownOrigin: digest }) =>
      digest === undefined ? [] : [discardedBeforeUpdate(path, digest)],
    ),
  );

/** An update replaces no program, which is an upgrade's work, and restarts only what must read a changed file. */
function toUpdate(compared: ComparedPart): DuePart {
  const { part, outdated } = compared;
  const restarts = outdated.some(({ needsRestart }) => needsRestart);
  const isWritten = (one: Resource): boolean =>
    one.kind === 'binary' && isProgram(one.path) ? outdated.some(({ what }) => what === one.path) : restarts || !interrupts(one);
  return { ...part, restarts, resources: [...keepUnknownFiles(compared), ...part.resources.filter(isWritten)] };
}

/** Decides which parts an apply writes on an existing cluster. Pure. */
export function chooseUpdates(site: Site, compared: readonly ComparedPart[], policy: UpdatePolicy): Updates {
  const parts = compared.map(({ part }) => part);
  const [requested, begun] = [listRequested(site, parts), new Set(policy.begun)];
  const directions = compared.flatMap(({ outdated }) => outdated.map(({ direction }) => direction));
  const isBundleNewer = combineDirections(directions) === 'newer';
  const mayGoBack = ({ outdated }: ComparedPart): boolean =>
    !isBundleNewer && outdated.some(({ direction }) => direction !== undefined);
  const decide = (one: ComparedPart): Decision | undefined => {
    const { part, outdated } = one;
    if (requested.has(partId(part))) return 'due';
    if (outdated.length === 0) return undefined;
    const isEdited = outdated.some(({ edit }) => edit !== undefined);
    // the new version of one's own manifest usually replaces what was patched by hand in the meantime
    if (isEdited && !policy.discardsEdits && !(part.isUsers && policy.updates === 'all')) return 'edited';
    if (policy.updates === 'all') return 'chosen';
    // a begun update may be continued with another bundle
    const isOlder = hasOlderVersion(one);
    if (begun.has(partId(part)) && !isOlder) return 'chosen';
    if (mayGoBack(one) && (isOlder || needOf(outdated) === 'apply')) return 'notNewer';
    return policy.updates === 'quiet' && needOf(outdated) === 'apply' ? 'chosen' : 'held';
  };
  const decided = compared.map((one) => {
    const decision = decide(one);
    const due =
      decision === 'chosen'
        ? toUpdate(one)
        : { ...one.part, resources: [...keepUnknownFiles(one), ...one.part.resources], restarts: true };
    return { compared: one, decision, due };
  });
  const having = (...decisions: readonly Decision[]) =>
    decided.filter(({ decision }) => decision !== undefined && decisions.includes(decision));
  return {
    due: withImages(
      having('due', 'chosen').map(({ due }) => due),
      parts,
    ),
    chosen: having('chosen').map(({ due }) => due),
    held: having('held').map((one) => one.compared),
    edited: having('edited').map((one) => one.compared),
    notNewer: having('notNewer').map((one) => one.compared),
    mayGoBack: [
      ...new Set(
        having('chosen')
          .filter((one) => mayGoBack(one.compared))
          .map(({ due }) => due.name),
      ),
    ],
    goBack: having('due').flatMap((one) => (hasOlderVersion(one.compared) ? [one.due.name] : [])),
  };
}

/** What the confirmation says about an update. @param defaults the settings that get their safe default */
export function updateNotes({ chosen, mayGoBack, goBack }: Updates, defaults: readonly string[]): LocalizedText[] {
  const names = (restarts: boolean) => [...new Set(chosen.filter((part) => part.restarts === restarts).map(({ name }) => name))];
  const note = (items: readonly string[], en: string, zh: string): LocalizedText[] =>
    items.length === 0 ? [] : [{ en: `${en}: ${items.join(', ')}.`, zh: `${zh}：${items.join('、')}。` }];
  return [
    ...note(names(false), 'Outdated, and updated without a restart of the cluster’s components', '已过时，更新时不重启集群组件'),
    ...note(names(true), 'Outdated, and restarted one node at a time', '已过时，将逐个节点重启'),
    ...note(
      mayGoBack,
      'The bundle is not known to be newer, and may install an older version of',
      '无法确认该离线包更新，以下内容可能被换成较旧的版本',
    ),
    ...note(goBack, 'The bundle installs an older version of', '以下内容将被换成离线包中较旧的版本'),
    ...note(defaults, 'Safe defaults that are turned on', '将启用的安全默认设置'),
  ];
}
