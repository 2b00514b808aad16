# Versions are pinned exactly. Small updates come together once a month, each major one by itself.
version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule: { interval: monthly }
    # most malicious releases are withdrawn within days
    cooldown: { default-days: 7 }
    versioning-strategy: increase
    groups:
      small: { update-types: [minor, patch] }
    ignore:
      # follows the oldest Node.js in `engines`
      - { dependency-name: '@types/node', update-types: ['version-update:semver-major'] }
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
