# Publishes the handbook on GitHub Pages. To enable it, choose "GitHub Actions" under Settings > Pages > Source.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages

jobs:
  build:
    if: github.event.repository.has_pages || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v6
        with:
          # Chapter dates and the version pages come from the Git history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - id: pages
        uses: actions/configure-pages@v6
      - run: npm ci -w packages/site -w packages/cli
      - run: npx --no-install fieldbook publish site --output "$RUNNER_TEMP/site"
        env:
          FIELDBOOK_URL: ${{ steps.pages.outputs.base_url }}
          FIELDBOOK_REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
          FIELDBOOK_EDITION: ${{ vars.FIELDBOOK_EDITION }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: ${{ runner.temp }}/site

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
