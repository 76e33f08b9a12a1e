name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      full:
        type: boolean

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.full && 360 || 90 }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The history shows what recent commits affect, and has the previous release.
          fetch-depth: 0
      # The published jars also run on the newest Java, unless this step fails.
      - uses: actions/setup-java@v6
        continue-on-error: true
        with:
          distribution: temurin
          java-version: '>=26'
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          # The last one that is set up builds.
          java-version: 25
          cache: maven
      - uses: ./.github/maven
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/cache@v6
        with:
          path: ~/.cache/hotshot4j
          key: solc-${{ hashFiles('examples/contracts/**/*.sol', 'examples/contracts/foundry.toml', 'examples/contracts/package-lock.json') }}
      - run: .ci/run ${{ inputs.full && '--full' || '' }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-logs
          path: |
            target/tests
            **/target/*-reports

  # The README's commands, in the default shell of macOS.
  macos:
    runs-on: macos-15
    timeout-minutes: 45
    defaults:
      run:
        shell: zsh -e {0}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: ./.github/maven
      - run: |
          examples/demo --background
          examples/demo down
      - run: mvn -B -ntp verify
      - run: mvn -B -ntp -Dpublish install
