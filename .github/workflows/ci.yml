# What must hold before a change is taken. Linux runs what .ci/run runs; the lab stage skips itself where a runner cannot have nodes.
name: ci
on:
  push: { branches: [main] }
  pull_request:
permissions: { contents: read }
concurrency: { group: 'ci-${{ github.ref }}', cancel-in-progress: true }
jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: '22' }
      - run: bash .ci/run
  # the operator's laptop: what is pure and what reads files, without hosts
  others:
    strategy:
      fail-fast: false
      matrix: { os: [windows-2022, macos-15] }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: '22' }
      - run: npm run check
      - run: npx vitest run shared renderer test/unit
