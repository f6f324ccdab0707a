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
      # The runner has both engines, and Fieldbook prefers Podman.
      - if: matrix.engine == 'docker'
        run: type -ap podman | xargs --no-run-if-empty sudo rm -f
      - name: Run every incident with --container
        working-directory: ${{ runner.temp }}
        shell: bash
        run: |
          incidents=$(npx --no-install fieldbook rehearse --json | jq -er '.incidents[].name')
          for incident in $incidents; do
            npx --no-install fieldbook rehearse --container "$incident" --runbook --seed 0 --debrief debrief.html
          done
          test -O debrief.html
          # Fieldbook would fall back to Docker if Podman didn't respond.
          test -n "$(${{ matrix.engine }} images --quiet localhost/fieldbook-rehearse)"
          test -z "$(${{ matrix.engine }} ps --all --quiet)"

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
      - run: npm run test:slow -- packages/service-tools/sim/src/index packages/service-tools/sim/src/databases/run-migration packages/server/src/data/store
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
