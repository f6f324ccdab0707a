name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "29 2 * * *"
  # A release runs all of these jobs first.
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [fast, slow 1/4, slow 2/4, slow 3/4, slow 4/4]
    steps:
      - uses: actions/checkout@v6
        with:
          # The version pages and the upgrade tests read the Git history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          # The oldest supported version. The project installs the Node it runs on.
          node-version: 20
          cache: npm
      - uses: mamba-org/setup-micromamba@v3
      # `probe --run` and `rehearse` need user namespaces.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      # The scheduled run and a release include the nightly tests.
      - run: bash .ci/run ${{ (github.event_name == 'schedule' || github.ref_type == 'tag') && 'all' || '' }} ${{ matrix.part }}
        shell: bash -el {0}

  container:
    name: rehearsals in ${{ matrix.engine }} on ${{ matrix.runner }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        engine: [podman, docker]
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
        include:
          - engine: podman
            flags: --security-opt unmask=ALL --security-opt label=disable
          - engine: docker
            flags: --security-opt systempaths=unconfined --security-opt apparmor=unconfined
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm ci && npm run package && npm install --prefix "$RUNNER_TEMP" ./dist/fieldbook-*.tgz
      - name: Build the image, and run every incident in it
        working-directory: ${{ runner.temp }}
        shell: bash
        run: |
          ${{ matrix.engine }} build -t rehearse -f node_modules/fieldbook/deploy/rehearse.Containerfile node_modules/fieldbook
          incidents=$(${{ matrix.engine }} run --rm rehearse fieldbook rehearse --json | jq -er '.incidents[].name')
          for incident in $incidents; do
            ${{ matrix.engine }} run --rm -v rehearse:/home/node \
              --network none --cap-drop ALL --read-only --security-opt no-new-privileges \
              --security-opt seccomp=unconfined ${{ matrix.flags }} \
              rehearse fieldbook rehearse "$incident" --runbook --seed 0
          done

  macos:
    name: macOS smoke test
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      # Homebrew's PostgreSQL is the build that needs a locale to start.
      - run: brew install postgresql@17 && echo "$(brew --prefix postgresql@17)/bin" >> "$GITHUB_PATH"
      - run: npm ci
      - run: npx --no-install fieldbook run quorum-register
      - run: npm run test:slow -- packages/sim/src/index packages/sim/src/databases/run-migration packages/server/src/data/store
      - run: npx --no-install fieldbook database postgres
      - name: Serve the handbook
        run: |
          npm start &
          curl --fail --silent --show-error --retry 60 --retry-delay 3 --retry-all-errors --output /dev/null http://127.0.0.1:4321/

  git-install:
    name: install from Git with npm ${{ matrix.npm }}
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        npm: [11, 12]
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: bash .ci/git-install ${{ matrix.npm }}
