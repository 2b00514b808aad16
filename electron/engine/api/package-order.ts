import type { PackageOrder } from '../../../shared/contract/making.ts';
import { packagesFor } from '../../../shared/bundle/os-packages.ts';
import { ofRegistries } from '../../../shared/catalog/downloads.ts';
import { systems as known } from '../../../shared/systems/all.ts';
import { readRepository } from '../../../shared/systems/repository.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { createdAt, downloadsAtOnce, downloadsFolder } from '../bundle/build/build-defaults.ts';
import type { BuildOrder } from '../bundle/build/build.ts';
import { validateOrder } from '../bundle/build/validate-order.ts';
import type { Login } from '../bundle/fetch/credentials.ts';
import { readMirrors } from '../bundle/fetch/mirrors.ts';
import { readPrivateKey } from '../bundle/signature/keys.ts';

/**
 * Converts an order from the interface for the builder. @throws {ProblemError} `build.*`, `bundle.key-unusable`,
 * `secrets.file-mode`, an unmet requirement of a component
 */
export async function buildOrderOf(order: PackageOrder, logins: ReadonlyMap<string, Login>): Promise<BuildOrder> {
  validateOrder(order);
  const { archs, key, mirrors, split, systems, packages, registry, ...rest } = order;
  return {
    ...rest,
    archs,
    onDemand: registry ? ofRegistries : [],
    packages: systems.flatMap(({ system: os, repositories, keys, isoSums }) => {
      const names = packagesFor(packages, os);
      const sources = repositories.length > 0 ? repositories.map(repositoryOf) : (known[os]?.repositories ?? []);
      if (names.length === 0) return [];
      if (sources.length === 0) throw new ProblemError(problem('build.no-repository', { system: os }));
      return archs.map((arch) => ({ os, arch, names, repositories: sources, keys, isoSums }));
    }),
    mirrors: readMirrors(mirrors),
    logins: new Map(logins),
    cache: downloadsFolder(process.env),
    parallel: downloadsAtOnce,
    split,
    key: key === undefined ? undefined : await readPrivateKey(key),
    created: createdAt(process.env),
  };
}

function repositoryOf(text: string) {
  const repository = readRepository(text);
  if (!repository) throw new ProblemError(problem('build.repository-unclear', { text }));
  return repository;
}
