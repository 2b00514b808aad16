import { describe, expect, it } from 'vitest';
import { latestPatchVersion, releases } from '../../../shared/catalog/releases.ts';
import { kubernetes, recipesFor } from '../kit/recipes.ts';
import { binariesFor, imagesFor } from './contents.ts';

describe.each(releases.map(latestPatchVersion))('the content of a bundle for %s', (version) => {
  const programs = new Set([kubernetes(version), ...recipesFor(version)].flatMap((recipe) => Object.keys(recipe.programs)));

  it('contains only binaries that the lab builds from source', () => {
    const layers = imagesFor(version).flatMap((image) => image.layers);
    const inImages = layers.flatMap((layer) => ('files' in layer ? Object.values(layer.files) : []));
    const onDisks = binariesFor(version).map((binary) => binary.name);
    expect([...inImages, ...onDisks].filter((program) => !programs.has(program))).toEqual([]);
  });

  it('has no duplicate names', () => {
    const names = [...imagesFor(version), ...binariesFor(version)].map((part) => part.name);
    expect(names).toEqual([...new Set(names)]);
  });

  it('includes every binary that a node runs', () => {
    expect(binariesFor(version).map((binary) => binary.name)).toEqual(
      expect.arrayContaining([
        ...[
          'kubeadm',
          'kubelet',
          'kubectl',
          'etcd',
          'etcdctl',
          'etcdutl',
          'helm',
          'containerd',
          'containerd-shim-runc-v2',
          'ctr',
          'runc',
        ],
        ...['cni-bridge', 'cni-loopback', 'cni-ptp', 'cni-host-local', 'cni-portmap', 'cni-firewall', 'cni-tuning'],
      ]),
    );
  });
});
