import { describe, expect, test } from 'vitest';
import { pinnedName } from '../../cluster/apps/images.ts';
import { appStateOf, appVersion } from '../../cluster/apps/objects.fixture.ts';
import { appState, type AppState } from '../../cluster/apps/state.ts';
import { barqueLayout } from '../../model/layout.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { AppRequest } from './definition.ts';
import { type AppPlan, type AppSite, planRemoval, planRollback, planStaging, planUpdate, type Update } from './plan.ts';
import type { AppTask } from './tasks.ts';
import { allowsRollback, chooseRollbackTarget, findVersionProblems, mayReturn } from './versions.ts';

const [first, second, third] = [appVersion('1.0', 1), appVersion('1.1', 3), appVersion('1.2', 5)];
const attemptAt = (target = third) => ({ action: 'update' as const, target, host: 'm1', changedSecrets: [] });

const tasks = new WeakMap<Resource, AppTask>();

/** @param history `label status` of each revision, the same for every release */
const siteOf = (state: Partial<AppState>, history: readonly string[]): AppSite => ({
  state: appStateOf(state),
  nodes: [
    {
      name: 'w1',
      arch: 'amd64',
      images: [first, second].map(({ digest }) => ({ name: pinnedName('shop', digest), digest, pinned: true })),
    },
  ],
  master: { name: 'm1' },
  helm: { binary: 'helm', layout: barqueLayout, major: 3 },
  revisionsOf: () =>
    history.map((line, index) => {
      const [label = '', status = ''] = line.split(' ');
      return { secret: '', label, status, number: index + 1, createdAt: 0 };
    }),
  task: (task) => {
    const resource = { kind: 'task', name: task.do, details: [] } as const;
    tasks.set(resource, task);
    return resource;
  },
});

const update = (site: AppSite, fields: Partial<Update> = {}): AppPlan =>
  planUpdate(site, {
    target: third,
    prerequisites: [],
    namespaces: [],
    changedSecrets: [],
    hasTest: true,
    returns: true,
    isRepair: false,
    ...fields,
  });
const resourcesOf = (steps: readonly { readonly resources: readonly Resource[] }[] = []) =>
  steps.flatMap(({ resources }) => resources);
const commandsOf = (steps: AppPlan['steps'] | undefined) =>
  resourcesOf(steps).flatMap((one) => (one.kind === 'command' ? [one.argv.slice(1, 4).join(' ')] : []));
const statesOf = (steps: AppPlan['steps'] | undefined): AppState[] =>
  resourcesOf(steps)
    .map((one) => tasks.get(one))
    .flatMap((task) => (task?.do === 'save-state' ? [appState.parse(JSON.parse(JSON.stringify(task.state)))] : []));
const unpinnedBy = ({ steps }: AppPlan) =>
  resourcesOf(steps).flatMap((one) => (one.kind === 'images' ? (one.supersedes ?? []) : []));

describe('an update', () => {
  const site = siteOf({ current: second, previous: first }, ['r1 superseded', 'r3 deployed']);

  test('is recorded before its first change, and becomes current only after its test', () => {
    const { steps } = update(site);
    expect(
      steps
        .slice(2)
        .map(({ kind }) => kind.title.replace('app-', ''))
        .join(' '),
    ).toBe('begin prepare tags component pods test record unpin');
    expect(
      statesOf(steps).map(({ attempt, current, previous }) => [attempt?.target.version, current?.version, previous?.version]),
    ).toEqual([
      ['1.2', '1.1', '1.0'],
      [undefined, '1.2', '1.1'],
    ]);
  });

  test('unpins all but the last two versions, and does not look at those again', () => {
    expect(unpinnedBy(update(site))).toEqual([pinnedName('shop', first.digest)]);
    const nodes = site.nodes.map((node) => ({ ...node, images: node.images.map((one) => ({ ...one, pinned: false })) }));
    expect(unpinnedBy(update({ ...site, nodes }))).toEqual([]);
  });

  test('returns to the good revision after a failure, unless it may not', () => {
    const { cleanup } = update(site);
    expect(commandsOf(cleanup)).toEqual(['rollback web 2']);
    expect(statesOf(cleanup)).toEqual([site.state]);
    expect(update(site, { returns: false }).cleanup).toBeUndefined();
  });

  test('uninstalls a dropped component only after it is recorded, and never to recover', () => {
    const plan = update({
      ...site,
      state: { ...site.state, releases: [...site.state.releases, { name: 'old', namespace: 'shop' }] },
    });
    expect(plan.steps.slice(-3).map(({ kind, target }) => `${kind.title} ${target?.name ?? ''}`)).toEqual([
      'app-record m1',
      'app-uninstall old',
      'app-unpin w1',
    ]);
    expect(resourcesOf(plan.cleanup)).not.toContainEqual(expect.objectContaining({ name: 'uninstall' }));
  });

  test.each([
    [[], 'install'],
    [['r5 failed'], 'install'],
    [['r1 superseded', 'r3 uninstalled'], 'install'],
    [['r3 deployed', 'r5 pending-upgrade'], 'upgrade'],
    [['r3 superseded', 'r5 deployed'], undefined],
  ])('after the revisions %j, Helm’s verb is %s', (history, verb) => {
    expect(commandsOf(update(siteOf({}, history)).steps)[0]?.split(' ')[0]).toBe(verb);
  });

  test('shows none of the site’s settings, and its staging moves no tag', () => {
    const { steps } = update(site, { target: { ...third, settings: { host: 'intranet' } } });
    expect(JSON.stringify(steps)).not.toContain('intranet');
    expect(JSON.stringify(planStaging(site, third).steps)).not.toContain('example.com');
  });
});

describe('a rollback', () => {
  const request: AppRequest = { operation: 'app', action: 'rollback', name: 'shop', requestedAt: 'now' };
  const oneWay = { ...third, rollback: false };

  test('takes an unfinished update back, and keeps the version before', () => {
    const site = siteOf({ current: second, previous: first, attempt: attemptAt() }, [
      'r1 superseded',
      'r3 deployed',
      'r5 pending-upgrade',
    ]);
    const { steps } = planRollback(site, chooseRollbackTarget(site.state, request), 'now');
    expect(commandsOf(steps)).toEqual(['rollback web 2']);
    expect(statesOf(steps).at(-1)).toEqual(appStateOf({ current: second, previous: first, rolledBack: 'now' }));
  });

  test('otherwise goes to the previous version, also when it is resumed', () => {
    const site = siteOf({ current: second, previous: first }, ['r1 superseded', 'r3 deployed']);
    const plan = planRollback(site, chooseRollbackTarget(site.state, request), 'now');
    expect([commandsOf(plan.steps), unpinnedBy(plan)]).toEqual([['rollback web 1'], [pinnedName('shop', second.digest)]]);
    expect(
      statesOf(plan.steps)
        .slice(0, 1)
        .map((begun) => chooseRollbackTarget(begun, request)),
    ).toEqual([first]);
  });

  test('past a migration is refused in every way, until the operator says that the data is restored', () => {
    const state = appStateOf({ current: second, attempt: attemptAt(oneWay) });
    expect(() => chooseRollbackTarget(state, request)).toThrow('app.rollback-forbidden');
    expect(findVersionProblems(state, second, { ...request, action: 'update' }).map(({ code }) => code)).toEqual([
      'app.rollback-forbidden',
    ]);
    expect([
      mayReturn(appStateOf({ current: second }), oneWay),
      mayReturn(state, appVersion('1.3', 7)),
      allowsRollback(state, appVersion('1.3', 7)),
    ]).toEqual([false, false, false]);
    expect(chooseRollbackTarget(state, { ...request, ignoreMigration: true })).toBe(second);
  });

  test('of a changed setting crosses no migration', () => {
    expect(mayReturn(appStateOf({ current: oneWay }), oneWay)).toBe(true);
  });
});

test('a removal forgets the application last, so that it can be resumed', () => {
  const plan = planRemoval(siteOf({ current: second, previous: first }, ['r3 deployed']), second);
  expect(plan.steps.map(({ kind }) => kind.title)).toEqual(['app-stop', 'app-uninstall', 'app-unpin', 'app-record']);
  expect(unpinnedBy(plan)).toHaveLength(2);
});
