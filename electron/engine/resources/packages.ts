import type { CommandResource } from '../../../shared/plan/resources/command.ts';
import type { PackagesResource } from '../../../shared/plan/resources/packages.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { blob, paths, put, run, type CommandResult } from '../node/verbs.ts';
import { reconcileCommand } from './command.ts';
import type { Difference, ResourceContext } from './context.ts';
import { isDelivered, storePath } from './delivery.ts';
import type { ReconcileState, SlowKind } from './kind.ts';
import { askInLanes } from './lanes.ts';
import { queryKey, type ResourceQuery } from './seen.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';

/** The commands of a package manager: dpkg(1), dpkg-query(1), rpm(8). */
interface Manager {
  /** Prints `NAME installed` for each of these packages that is. */
  readonly query: (names: readonly string[]) => readonly string[];
  /** Exits with 0 if all of them are installed. */
  readonly check: (names: readonly string[]) => readonly string[];
  /** Prints every installed package with its version. */
  readonly list: readonly string[];
  /** Installs these files together, without questions. */
  readonly install: (files: readonly string[]) => readonly string[];
  /** Prints what an installation would do, if it could remove installed packages. */
  readonly rehearse?: (files: readonly string[]) => readonly string[];
}

const everyOne =
  'for name; do dpkg-query -W -f "\\${db:Status-Status}\\n" "$name" 2>/dev/null | grep -qx installed || exit 1; done';

const managers: Readonly<Record<PackagesResource['format'], Manager>> = {
  deb: {
    // a package that was unpacked but not configured is not `installed`, and is installed again
    query: (names) => ['dpkg-query', '-W', '-f', '${Package} ${db:Status-Status}\\n', ...names],
    check: (names) => ['sh', '-c', everyOne, 'sh', ...names],
    list: ['dpkg-query', '-W', '-f', '${Package} ${Version} ${Architecture}\\n'],
    install: (files) => ['env', 'DEBIAN_FRONTEND=noninteractive', 'dpkg', '--force-confold', '--install', ...files],
    // dpkg replaces a package without a question if the new one conflicts with it, replaces and provides it
    rehearse: (files) => ['dpkg', '--dry-run', '--install', ...files],
  },
  rpm: {
    // kernel modules are asked for by their full name
    query: (names) => ['rpm', '-q', '--qf', '%{NAME} installed\\n%{NAME}-%{VERSION}-%{RELEASE}.%{ARCH} installed\\n', ...names],
    check: (names) => ['rpm', '-q', ...names],
    list: ['rpm', '-qa', '--qf', '%{NAME} %{EPOCHNUM}:%{VERSION}-%{RELEASE} %{ARCH}\\n'],
    // --upgrade would remove obsolete packages. Signatures were verified when the bundle was built, and the bundle is signed
    // itself.
    install: (files) => ['rpm', '--install', '--nosignature', ...files],
  },
};

const removal = /^dpkg: yes, will (?:remove|deconfigure) (\S+) in favour of (\S+)/gm;

const before = `${barqueFiles.state}/before/packages`;

const question = ({ format, names }: Pick<PackagesResource, 'format' | 'names'>): ResourceQuery => ({
  seconds: 30,
  argv: managers[format].query(names),
});

function installed(ran: CommandResult | undefined): ReadonlySet<string> {
  const lines = (ran?.output ?? '').split('\n').map((line) => line.split(' '));
  return new Set(lines.flatMap(([name, state]) => (state === 'installed' && name !== undefined ? [name] : [])));
}

export const packages: SlowKind<PackagesResource> = {
  wants: (resource) => ({ runs: [question(resource)] }),
  differences: (resource, { seen }) => {
    const there = installed(seen.runs.get(queryKey(question(resource).argv)));
    return resource.names
      .filter((name) => !there.has(name))
      .map((name): Difference => ({ aspect: name, found: 'not installed', wanted: 'installed' }));
  },
  blobs: ({ files }) => files.map(({ digest }) => digest),
  reconcile,
};

/**
 * Sends the packages that the host lacks and installs them together. Before the first installation, the list of the host's
 * packages is stored, readable by root only.
 * @throws {ProblemError} `resource.package-removed`, `command.failed` with the message of the package manager
 */
async function reconcile(resource: PackagesResource, context: ResourceContext, { progress }: ReconcileState): Promise<undefined> {
  const { node, blobs, signal } = context;
  const { format, names, files } = resource;
  const { list, check, install, rehearse } = managers[format];
  const all = question({ format, names: files.map(({ name }) => name) });
  const [ran, whole, stands] = await node.ask(
    [run(all.seconds, all.argv), run(60, list), paths([before, ...files.map(({ digest }) => storePath(digest))])],
    signal,
  );
  const [noted, ...stored] = stands;
  const there = installed(ran);
  const lacking = files.filter(({ name }) => !there.has(name));
  const unsent = files.filter((file, i) => {
    const state = stored[i];
    return lacking.includes(file) && !(state?.type === 'file' && state.digest === file.digest);
  });
  const delivered = await isDelivered(
    unsent.map(({ digest }) => digest),
    context,
    progress,
  );
  const sending = (delivered ? [] : unsent).map(({ digest, size }) =>
    blob(digest, 'none', { size, open: () => blobs.open(digest), progress: progress.transfer(size) }),
  );
  const note = noted?.type === 'file' ? [] : [put(before, 0o600, Buffer.from(whole.output), 'own')];
  await node.ask(note, signal);
  await askInLanes(node, sending, signal);
  const sent = lacking.map(({ digest }) => storePath(digest));
  if (rehearse) {
    const [rehearsed] = await node.ask([run(60, rehearse(sent))], signal);
    const [first] = [...`${rehearsed.output}\n${rehearsed.errors}`.matchAll(removal)];
    if (first) {
      const params = { package: first[2] ?? '', removed: first[1] ?? '' };
      throw new ProblemError(problem('resource.package-removed', params, { host: node.host }));
    }
  }
  const command: CommandResource = {
    kind: 'command',
    unit: 'packages',
    argv: install(sent),
    done: check(names),
    timeoutSeconds: 900,
    undo: 'none-needed',
  };
  await reconcileCommand(command, context);
}
