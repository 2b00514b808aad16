import type { CommandResource } from '../../../shared/plan/resources/command.ts';
import type { PackagesResource } from '../../../shared/plan/resources/packages.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { uploadBlob, statPaths, put, run, type CommandResult } from '../node/verbs.ts';
import { reconcileCommand } from './command.ts';
import type { Difference, ResourceContext } from './context.ts';
import { isDelivered, storePath } from './delivery.ts';
import type { ReconcileState, SequentialHandler } from './kind.ts';
import { uploadInParallel } from './parallel-upload.ts';
import { queryKey, type ResourceQuery } from './probes.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';

/** The commands of a package manager: dpkg(1), dpkg-query(1), rpm(8). */
interface PackageManager {
  /** Prints `NAME installed` for each of these packages that is installed. */
  readonly query: (names: readonly string[]) => readonly string[];
  /** Exits with 0 if all of them are installed. */
  readonly check: (names: readonly string[]) => readonly string[];
  /** Prints every installed package with its version. */
  readonly list: readonly string[];
  /** Installs these files together, without prompts. */
  readonly install: (files: readonly string[]) => readonly string[];
  /** A dry run of the installation; only for a package manager that could remove installed packages. */
  readonly dryRun?: (files: readonly string[]) => readonly string[];
}

const allInstalledScript =
  'for name; do dpkg-query -W -f "\\${db:Status-Status}\\n" "$name" 2>/dev/null | grep -qx installed || exit 1; done';

const managers: Readonly<Record<PackagesResource['format'], PackageManager>> = {
  deb: {
    // a package that was unpacked but not configured is not `installed`, and is installed again
    query: (names) => ['dpkg-query', '-W', '-f', '${Package} ${db:Status-Status}\\n', ...names],
    check: (names) => ['sh', '-c', allInstalledScript, 'sh', ...names],
    list: ['dpkg-query', '-W', '-f', '${Package} ${Version} ${Architecture}\\n'],
    install: (files) => ['env', 'DEBIAN_FRONTEND=noninteractive', 'dpkg', '--force-confold', '--install', ...files],
    // dpkg silently replaces a package if the new one conflicts with it, replaces it and provides it
    dryRun: (files) => ['dpkg', '--dry-run', '--install', ...files],
  },
  rpm: {
    // kernel module packages are queried by their full name
    query: (names) => ['rpm', '-q', '--qf', '%{NAME} installed\\n%{NAME}-%{VERSION}-%{RELEASE}.%{ARCH} installed\\n', ...names],
    check: (names) => ['rpm', '-q', ...names],
    list: ['rpm', '-qa', '--qf', '%{NAME} %{EPOCHNUM}:%{VERSION}-%{RELEASE} %{ARCH}\\n'],
    // --upgrade would remove obsolete packages. Signatures were verified when the bundle was built, and the bundle is signed
    // itself.
    install: (files) => ['rpm', '--install', '--nosignature', ...files],
  },
};

const removalPattern = /^dpkg: yes, will (?:remove|deconfigure) (\S+) in favour of (\S+)/gm;

const originalListPath = `${barqueFiles.state}/before/packages`;

const statusQuery = ({ format, names }: Pick<PackagesResource, 'format' | 'names'>): ResourceQuery => ({
  seconds: 30,
  argv: managers[format].query(names),
});

function parseInstalled(result: CommandResult | undefined): ReadonlySet<string> {
  const lines = (result?.output ?? '').split('\n').map((line) => line.split(' '));
  return new Set(lines.flatMap(([name, state]) => (state === 'installed' && name !== undefined ? [name] : [])));
}

/** Installs OS packages from the bundle. */
export const packages: SequentialHandler<PackagesResource> = {
  probes: (resource) => ({ runs: [statusQuery(resource)] }),
  differences: (resource, { observed }) => {
    const installed = parseInstalled(observed.runs.get(queryKey(statusQuery(resource).argv)));
    return resource.names
      .filter((name) => !installed.has(name))
      .map((name): Difference => ({ aspect: name, found: 'not installed', wanted: 'installed' }));
  },
  blobs: ({ files }) => files.map(({ digest }) => digest),
  reconcile,
};

/**
 * Sends the packages that are missing on the host and installs them together. Before the first installation, the host's package
 * list is saved, readable by root only.
 * @throws {ProblemError} `resource.package-removed`, `command.failed` with the message of the package manager
 */
async function reconcile(resource: PackagesResource, context: ResourceContext, { progress }: ReconcileState): Promise<undefined> {
  const { node, signal } = context;
  const { format, names, files } = resource;
  const { list, check, install, dryRun } = managers[format];
  const query = statusQuery({ format, names: files.map(({ name }) => name) });
  const [result, packageList, [originalList]] = await node.request(
    [run(query.seconds, query.argv), run(60, list), statPaths([originalListPath])],
    signal,
  );
  const installed = parseInstalled(result);
  const missing = files.filter(({ name }) => !installed.has(name));
  // Barque owns the file, so no backup copy is kept
  const saveList = originalList?.type === 'file' ? [] : [put(originalListPath, 0o600, Buffer.from(packageList.output), 'own')];
  await node.request(saveList, signal);
  await sendPackages(missing, context, progress);
  const packagePaths = missing.map(({ digest }) => storePath(digest));
  if (dryRun) {
    const [dryRunResult] = await node.request([run(60, dryRun(packagePaths))], signal);
    const [removal] = [...`${dryRunResult.output}\n${dryRunResult.errors}`.matchAll(removalPattern)];
    if (removal) {
      const params = { package: removal[2] ?? '', removed: removal[1] ?? '' };
      throw new ProblemError(problem('resource.package-removed', params, { host: node.host }));
    }
  }
  const command: CommandResource = {
    kind: 'command',
    unit: 'packages',
    argv: install(packagePaths),
    done: check(names),
    timeoutSeconds: 900,
    undo: 'none-needed',
  };
  await reconcileCommand(command, context);
}

/** Puts package files into the host's store, unless they are there. */
export async function sendPackages(
  files: readonly { readonly digest: string; readonly size: number }[],
  context: ResourceContext,
  progress: ReconcileState['progress'],
): Promise<void> {
  const { node, blobs, signal } = context;
  const [stored] = await node.request([statPaths(files.map(({ digest }) => storePath(digest)))], signal);
  const unsent = files.filter(({ digest }, i) => {
    const state = stored[i];
    return !(state?.type === 'file' && state.digest === digest);
  });
  // other hosts may relay the files, which saves the upload
  const delivered = await isDelivered(
    unsent.map(({ digest }) => digest),
    context,
    progress,
  );
  const uploads = (delivered ? [] : unsent).map(({ digest, size }) =>
    uploadBlob(digest, 'none', { size, open: () => blobs.open(digest), progress: progress.transfer(size) }),
  );
  await uploadInParallel(node, uploads, signal);
}
