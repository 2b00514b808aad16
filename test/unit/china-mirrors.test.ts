import { expect, test } from 'vitest';
import { resolveMirrorUrl, readMirrors } from '../../electron/engine/bundle/fetch/mirrors.ts';
import { withChinaMirrors } from '../../shared/catalog/mirrors.ts';
import { binaryDownloads } from '../../shared/catalog/downloads.ts';
import { keepalivedImage, packageUrls } from '../../shared/catalog/keepalived-image.ts';
import { releases } from '../../shared/catalog/releases.ts';
import { addOnChoices, networkChoices } from '../../shared/components/chosen.ts';
import { arch } from '../../shared/model/scalars.ts';
import { publishedImages, selectPublishedImages } from '../../shared/needs/published.ts';
import { systems } from '../../shared/catalog/systems/all.ts';
import { repositoryUrl } from '../../shared/catalog/systems/repository.ts';

const china = readMirrors(['china']);

test('with the China preset, every download of a bundle build comes from a mirror in China', () => {
  const repositories = Object.values(systems).flatMap((system) => system.repositories);
  const images = [
    ...releases.flatMap((release) =>
      networkChoices.flatMap(({ id }) => publishedImages({ ...release, patch: release.newest }, id)),
    ),
    ...selectPublishedImages(addOnChoices.flatMap((addOn) => addOn.images)),
  ];
  const sources = [
    ...arch.options.flatMap((one) => [
      ...binaryDownloads.flatMap(({ url, checksum }) => [url('1.0.0', one), checksum('1.0.0', one)]),
      ...keepalivedImage.contents[one].packages.flatMap((deb) => packageUrls(deb, keepalivedImage.snapshot)),
      ...repositories.flatMap((source) => (source.kind === 'iso' ? [] : repositoryUrl(source.url, one))),
    ]),
    ...networkChoices.flatMap(({ published }) => published?.url ?? []),
    ...addOnChoices.flatMap(({ manifests }) => manifests.map(({ url }) => url)),
    ...images.map(({ name }) => `https://${name}`),
    // named only inside the manifests of Calico, MetalLB and local-path
    'https://quay.io/calico/node',
    'https://docker.io/rancher/local-path-provisioner',
  ];
  expect(sources.filter((url) => !/\.(daocloud\.io|aliyun\.com)$/.test(resolveMirrorUrl(url, china).host))).toEqual([]);
});

test.each([
  ['https://raw.githubusercontent.com/a/b.yaml', 'https://files.m.daocloud.io/raw.githubusercontent.com/a/b.yaml'],
  ['https://download.rockylinux.org/pub/rocky/9/BaseOS', 'https://mirrors.aliyun.com/rockylinux/9/BaseOS'],
  [
    repositoryUrl('https://vault.centos.org/7.9.2009/os/{arch}', 'arm64'),
    'https://mirrors.aliyun.com/centos-vault/altarch/7.9.2009/os/aarch64',
  ],
])('the China preset rewrites %s to %s', (url, mirrored) => {
  expect(resolveMirrorUrl(url, china).href).toBe(mirrored);
});

test('the user’s mirror rules take precedence over the China preset, which is added only once', () => {
  const userRules = ['docker.io=hub.example.com', 'download.rockylinux.org=rocky.example.com'];
  const mirrors = readMirrors(['china', ...userRules]);
  expect(resolveMirrorUrl('https://docker.io/a', mirrors).host).toBe('hub.example.com');
  expect(resolveMirrorUrl('https://download.rockylinux.org/pub/rocky/9', mirrors).host).toBe('rocky.example.com');
  expect(withChinaMirrors(withChinaMirrors(userRules))).toEqual(withChinaMirrors(userRules));
});
