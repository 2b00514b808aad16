/** A mutation that introduces a typical bug, and the tests that must detect it. */
export interface Mutant {
  readonly name: string;
  readonly file: string;
  /** A text that occurs once in the file, and its replacement. */
  readonly text: string;
  readonly replacement: string;
  /** Test files; each must fail on its own. */
  readonly killers: readonly string[];
}

const lease: readonly Mutant[] = [
  {
    name: 'lease-not-taken',
    file: 'electron/engine/operations/execute-plan.ts',
    text: '      await concurrently(nodes, nodes.length, (node) => acquireLease(node, signal));\n',
    replacement: '',
    killers: ['electron/engine/operations/execute-plan.test.ts'],
  },
  {
    name: 'lease-taken-without-changes',
    file: 'electron/engine/operations/record-deployment.ts',
    text: 'const needsLease = changesCluster || store.endsEarlierRuns;',
    replacement: 'const needsLease = true;',
    killers: ['electron/engine/operations/execute-plan.test.ts'],
  },
  {
    name: 'lease-not-kept-after-reconnecting',
    file: 'electron/engine/operations/execute-plan.ts',
    text: 'await (needsLease ? acquireLease(node, abort) : node.request([queryHostLease()], abort));',
    replacement: 'await node.request([queryHostLease()], abort);',
    killers: ['electron/engine/operations/execute-plan.test.ts'],
  },
  {
    name: 'lease-not-released',
    file: 'electron/engine/operations/execute-plan.ts',
    text: '    if (needsLease) await releaseLeases();\n    await journal.close();',
    replacement: '    await journal.close();',
    killers: ['electron/engine/operations/execute-plan.test.ts'],
  },
  {
    name: 'lease-not-released-when-start-fails',
    file: 'electron/engine/operations/execute-plan.ts',
    text: '    if (needsLease) await releaseLeases();\n    throw error;',
    replacement: '    throw error;',
    killers: ['electron/engine/operations/execute-plan.test.ts'],
  },
  {
    name: 'cluster-not-observed-again-under-lease',
    file: 'electron/engine/operations/record-deployment.ts',
    text: '      await deployment.confirm(latest);\n',
    replacement: '',
    killers: ['electron/engine/simulator/existing-cluster.test.ts'],
  },
  {
    name: 'lease-released-by-another-run',
    file: 'electron/engine/node/helper/lease.sh',
    text: '[ "$owner $holder" != "$2 $3" ] || {',
    replacement: '[ "$owner" != "$2" ] || {',
    killers: ['test/contract/node-shells.test.ts'],
  },
  {
    name: 'lease-taken-from-live-holder',
    file: 'electron/engine/node/helper/lease.sh',
    text: 'alive) [ "$owner $holder" != "$1 $2" ] ;;',
    replacement: 'alive) return 1 ;;',
    killers: ['test/contract/node-shells.test.ts'],
  },
];

const init: readonly Mutant[] = [
  {
    name: 'init-guard-empty',
    file: 'shared/operations/planner/control-plane.ts',
    text: '    guard: {\n      absent: layout.completed,',
    replacement: '    noGuard: {\n      absent: layout.completed,',
    killers: ['shared/operations/planner/plan.test.ts', 'electron/engine/operations/execute-plan.test.ts'],
  },
  {
    name: 'init-guard-forgets-etcd',
    file: 'shared/operations/planner/control-plane.ts',
    text: "...(spec.etcd.topology === 'external' && { printsNothing: etcdHoldsCluster(site) }),",
    replacement: '',
    killers: ['shared/operations/planner/plan.test.ts'],
  },
  {
    name: 'guard-not-sent',
    file: 'electron/engine/resources/command.ts',
    text: 'startCommand(resource.unit, cluster, argv, activeGuard)',
    replacement: 'startCommand(resource.unit, cluster, argv)',
    killers: ['electron/engine/resources/command.test.ts', 'electron/engine/operations/execute-plan.test.ts'],
  },
  {
    name: 'guard-query-not-run-on-host',
    file: 'electron/engine/node/helper/commands.sh',
    text: 'if [ -n "$guard" ]; then',
    replacement: 'if false; then',
    killers: ['test/contract/node-shells.test.ts'],
  },
  {
    name: 'guard-path-not-checked-on-host',
    file: 'electron/engine/node/helper/commands.sh',
    text: 'if [ "$3" != - ] && [ -e "$3" ]; then',
    replacement: 'if false; then',
    killers: ['test/contract/node-shells.test.ts'],
  },
  {
    name: 'irreversible-command-run-twice',
    file: 'electron/engine/resources/command.ts',
    text: "      if (hasSucceeded(previous, context) && resource.undo === 'irreversible') throw notVisibleError(resource, context);\n",
    replacement: '',
    killers: ['electron/engine/resources/command.test.ts'],
  },
  {
    name: 'bootstrap-not-recorded-before-init',
    file: 'electron/engine/operations/record-deployment.ts',
    text: "await store.publish({ ...recordTransition.atBegin, stage: 'init-started' }, signal);",
    replacement: 'await Promise.resolve();',
    killers: ['electron/engine/operations/execute-plan.test.ts'],
  },
  {
    name: 'recorded-as-running-after-failed-handover',
    file: 'electron/engine/operations/execute-plan.ts',
    text: 'result = { ...result, ...ended };',
    replacement: '',
    killers: ['electron/engine/operations/execute-plan.test.ts'],
  },
];

const ordering: readonly Mutant[] = [
  {
    name: 'stacked-members-join-in-parallel',
    file: 'shared/operations/planner/control-plane.ts',
    text: "const isSequential = !external || scope.kind === 'reconcile';",
    replacement: "const isSequential = scope.kind === 'reconcile';",
    killers: ['shared/operations/planner/plan.test.ts'],
  },
  {
    name: 'masters-join-running-cluster-in-parallel',
    file: 'shared/operations/planner/control-plane.ts',
    text: "const isSequential = !external || scope.kind === 'reconcile';",
    replacement: 'const isSequential = !external;',
    killers: ['shared/operations/planner/scope.test.ts'],
  },
  {
    name: 'etcd-members-start-without-each-other',
    file: 'shared/operations/planner/etcd.ts',
    text: 'etcdNodes(site).map((member) => stepId(core.etcdProgram, member)),',
    replacement: '[stepId(core.etcdProgram, node)],',
    killers: ['shared/operations/planner/plan.test.ts'],
  },
  {
    name: 'quorum-checked-before-members-start',
    file: 'shared/operations/planner/etcd.ts',
    text: 'needs: members.map((member) => stepId(core.etcd, member)),',
    replacement: 'needs: [],',
    killers: ['shared/operations/planner/plan.test.ts'],
  },
  {
    name: 'init-without-a-quorum',
    file: 'shared/operations/planner/control-plane.ts',
    text: "...(spec.etcd.topology === 'external' ? [stepId(core.etcdQuorum, firstMember(site))] : []),",
    replacement: '',
    killers: ['shared/operations/planner/plan.test.ts'],
  },
  {
    name: 'masters-renewed-in-parallel',
    file: 'shared/operations/planner/rolling-update.ts',
    text: 'batches[i - 1]?.map((previous) => stepId(last, previous)) ?? update.needs',
    replacement: '[]',
    killers: ['shared/operations/renew/renew.test.ts'],
  },
  {
    name: 'master-renewed-before-the-others-are-ready',
    file: 'shared/operations/planner/rolling-update.ts',
    text: 'ready(others), ',
    replacement: '',
    killers: ['shared/operations/renew/renew.test.ts'],
  },
  {
    name: 'master-serves-before-it-is-ready',
    file: 'shared/operations/planner/rolling-update.ts',
    text: '...(vipRelease?.undo ?? []), ready([node], after ? 360 : 120)',
    replacement: '...(vipRelease?.undo ?? [])',
    killers: ['shared/operations/renew/renew.test.ts'],
  },
  {
    name: 'services-restarted-in-parallel',
    file: 'shared/operations/planner/scope.ts',
    text: 'const steps = serializeRestarts(awaitExistingNodes(selected, joining), joining);',
    replacement: 'const steps = awaitExistingNodes(selected, joining);',
    killers: ['shared/operations/planner/scope.test.ts'],
  },
  {
    name: 'masters-reconfigured-in-parallel',
    file: 'shared/operations/planner/rolling-update.ts',
    text: 'batches[i - 1]?.map((previous) => stepId(last, previous)) ?? update.needs',
    replacement: 'update.needs',
    killers: ['shared/operations/planner/reconfigure/reconfigure.test.ts'],
  },
  {
    name: 'unfinished-change-forgotten',
    file: 'electron/engine/cluster/record.ts',
    text: '{ ...started, attempted: withAttempt(before, spec) }',
    replacement: 'started',
    killers: ['electron/engine/simulator/reconfigure.test.ts'],
  },
  {
    name: 'step-skipped-after-dependency-changed',
    file: 'electron/engine/operations/execute-plan.ts',
    text: 'const dependencyChanged = step.needs.some((need) => touched.has(need));',
    replacement: 'const dependencyChanged = false;',
    killers: ['electron/engine/operations/execute-plan.test.ts'],
  },
  {
    name: 'satisfied-step-performed',
    file: 'electron/engine/operations/execute-plan.ts',
    text: "    if (!dependencyChanged && !isForced && isSatisfied(diffs, step)) return 'satisfied';\n",
    replacement: '',
    killers: ['electron/engine/operations/execute-plan.test.ts'],
  },
];

const safetyChecks: readonly Mutant[] = [
  {
    name: 'unsupported-changes-not-refused',
    file: 'shared/cluster/changes.ts',
    text: 'export function changesBetween(situation: Situation): Changes {',
    replacement:
      'export const changesBetween = (of: Situation): Changes => ({ ...decided(of), refused: [] });\nfunction decided(situation: Situation): Changes {',
    killers: ['shared/cluster/changes.test.ts', 'electron/engine/operations/deployment.test.ts'],
  },
  {
    name: 'refusals-not-thrown',
    file: 'electron/engine/operations/apply/plan.ts',
    text: "if (state.kind !== 'foreign' && refused.length > 0)",
    replacement: "if (state.kind === 'foreign' && refused.length > 0)",
    killers: ['electron/engine/operations/deployment.test.ts'],
  },
  {
    name: 'scope-not-applied',
    file: 'shared/operations/planner/scope.ts',
    text: 'stepsForExistingCluster(site, scope, drafts, due)',
    replacement: 'drafts',
    killers: ['shared/operations/planner/scope.test.ts', 'electron/engine/operations/deployment.test.ts'],
  },
  {
    name: 'identity-not-checked',
    file: 'shared/preflight/all.ts',
    text: '  hostnames,\n  identity,\n',
    replacement: '  hostnames,\n',
    killers: ['electron/engine/operations/deployment.test.ts'],
  },
  {
    name: 'blockers-not-thrown',
    file: 'electron/engine/operations/apply/plan.ts',
    text: '  throwAll(blockers.map((finding) => finding.problem));\n',
    replacement: '',
    killers: ['electron/engine/operations/deployment.test.ts'],
  },
  {
    name: 'accepted-findings-apply-to-any-bundle',
    file: 'electron/engine/operations/apply/plan.ts',
    text: 'const accepted = acceptedFor(bundle.digest, options.accepted);',
    replacement: 'const { accepted } = options;',
    killers: ['electron/engine/operations/deployment.test.ts'],
  },
  {
    name: 'unreachable-host-reported-as-empty',
    file: 'electron/engine/cluster/observe.ts',
    text: 'reached: false, signs: []',
    replacement: 'reached: true, signs: []',
    killers: ['electron/engine/operations/deployment.test.ts'],
  },
  {
    name: 'unreachable-cluster-reported-as-absent',
    file: 'shared/cluster/state.ts',
    text: 'const allReached = known.every((host) => host.reached);',
    replacement: 'const allReached = true;',
    killers: ['shared/cluster/state.test.ts'],
  },
  {
    name: 'unreachable-hosts-not-reported',
    file: 'electron/engine/operations/apply/plan.ts',
    text: '  throwAll(blockingUnreachable(fleet, scope));\n',
    replacement: '',
    killers: ['electron/engine/operations/deployment.test.ts'],
  },
  {
    name: 'connections-left-open',
    file: 'electron/engine/hosts/fleet.ts',
    text: '    await close();\n    throw error;',
    replacement: '    throw error;',
    killers: ['electron/engine/hosts/fleet.test.ts'],
  },
  {
    name: 'abort-treated-as-unreachable-host',
    file: 'electron/engine/hosts/fleet.ts',
    text: "if (mode === 'all' || !(error instanceof ProblemError)) throw error;",
    replacement: "if (mode === 'all') throw error;\n      if (!(error instanceof ProblemError)) return [];",
    killers: ['electron/engine/hosts/fleet.test.ts'],
  },
  {
    name: 'refused-password-retried',
    file: 'electron/engine/ssh/credential-gate.ts',
    text: "      if (typeof this.#state === 'object') throw refused(this.#state.refusedBy);\n",
    replacement: '',
    killers: ['electron/engine/ssh/credential-gate.test.ts', 'electron/engine/hosts/fleet.test.ts'],
  },
];

export const mutants: readonly Mutant[] = [...lease, ...init, ...ordering, ...safetyChecks];
