name: Firefox and WebKit

on:
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  journeys:
    runs-on: ubuntu-24.04
    # Ubuntu doesn't package Firefox ESR.
    container: node:24-bookworm
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          # The site's build reads the Git history.
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: apt-get update && apt-get install -y --no-install-recommends firefox-esr webkit2gtk-driver xvfb
      - run: npm ci
      - run: npm run test:browsers
