import { describe, expect, it } from 'vitest';
import { binaryDownloads } from '../../../shared/catalog/downloads.ts';
import { defaultVersion } from '../../../shared/catalog/releases.ts';
import { assertVersionKept, catalogued, goBuild, goMod, kubernetes, recipesFor, unserved } from './recipes.ts';

describe('a build recipe', () => {
  it("pins Kubernetes' staging modules to the matching version", () => {
    const lines = goMod(kubernetes('1.35.4')).split('\n');
    expect(lines).toContain('require k8s.io/kubernetes v1.35.4');
    expect(lines).toContain('replace k8s.io/kubelet => k8s.io/kubelet v0.35.4');
  });

  it('refuses another version that Go has put in the place of one that is not served', () => {
    const recipe = kubernetes('1.38.0');
    const tidied = (line: string) => `tool k8s.io/kubernetes/cmd/kubeadm\n\nrequire (\n\t${line} // indirect\n)\n`;
    expect(() => assertVersionKept(recipe, tidied('k8s.io/kubernetes v1.37.4'))).toThrow('Go chose v1.37.4 of k8s.io/kubernetes');
    expect(() => assertVersionKept(recipe, tidied('k8s.io/kubelet v0.38.0'))).toThrow('Go chose no version');
    expect(() => assertVersionKept(recipe, tidied('k8s.io/kubernetes v1.38.0'))).not.toThrow();
    expect(() => assertVersionKept(recipe, goMod(recipe))).not.toThrow();
  });

  it('sets the version of the binary', () => {
    expect(goBuild(kubernetes('1.34.4'), 'kubelet', '/out/kubelet').join(' ')).toContain(
      '-X k8s.io/component-base/version.gitVersion=v1.34.4',
    );
  });

  it('links C code statically, since a node may have a different libc or none', () => {
    const runc = recipesFor(defaultVersion).find(({ name }) => name === 'runc') ?? expect.unreachable();
    const args = goBuild(runc, 'runc', '/out/runc');
    expect(args.join(' ')).toContain('-linkmode external -extldflags "-static"');
    expect(args.join(' ')).toContain('-tags seccomp,netgo,osusergo -o /out/runc github.com/opencontainers/runc');
  });
});

it("builds every binary of the default bundle in the catalogue's version, or in its listed substitute version", () => {
  const recipes = [kubernetes(defaultVersion), ...recipesFor(defaultVersion)];
  const built = Object.fromEntries(
    recipes.flatMap(({ programs, version }) => Object.keys(programs).map((name) => [name, version])),
  );
  const shipped = binaryDownloads
    .filter(({ onDemand }) => !onDemand)
    .flatMap(({ name, programs, version }) =>
      (programs === 'itself' ? [name] : Object.keys(programs)).map((program) => [program, version(catalogued(defaultVersion))]),
    );
  const substituteVersion = (version = '') =>
    Object.entries(unserved).find(([listed]) => listed.endsWith(` ${version}`))?.[1] ?? version;
  expect(built).toMatchObject(
    Object.fromEntries(shipped.map(([program = '', version]) => [program, substituteVersion(version)])),
  );
});
