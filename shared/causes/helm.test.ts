import { testCauses } from './recognised.fixture.ts';

testCauses([
  {
    id: 'release-pending',
    title: 'recognises a release whose last change was interrupted',
    matches: [['Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress']],
  },
  {
    id: 'not-of-release',
    title: 'names the object that does not belong to the release',
    matches: [
      [
        'Error: unable to continue with install: Service "web" in namespace "shop" exists and cannot be imported into the current release: invalid ownership metadata; label validation error: missing key "app.kubernetes.io/managed-by": must be set to "Helm"',
        'Service',
        'web',
      ],
    ],
  },
]);
