# Keeps one issue up to date with the reviews and source checks that are due. An overdue item doesn't fail the run.
name: Due for review

on:
  schedule:
    - cron: "43 5 * * 1"
  workflow_dispatch:

permissions: {}

concurrency:
  group: due

defaults:
  run:
    shell: bash

jobs:
  report:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
    outputs:
      count: ${{ steps.report.outputs.count }}
      body: ${{ steps.report.outputs.body }}
    steps:
      - uses: actions/checkout@v6
        with:
          # An edition's publication dates come from the Git history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm ci -w packages/site -w packages/cli
      - id: report
        env:
          FIELDBOOK_EDITION: ${{ vars.FIELDBOOK_EDITION }}
        run: |
          count=$(npx --no-install fieldbook doctor --due --json | jq '.due | length')
          # Indenting makes a code block, so that a title or an owner can't become markup or a mention.
          body=$(npx --no-install fieldbook doctor --due | tr -d '\r' | sed 's/^/    /')
          printf '%s\n' "$body" >> "$GITHUB_STEP_SUMMARY"
          printf 'count=%s\nbody<<END\n%s\n\n%s\nEND\n' "$count" "See docs/reference/doctor.md for the steps." "$body" >> "$GITHUB_OUTPUT"

  # A separate job, so that no dependency runs with a token that can write.
  issue:
    needs: report
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      issues: write
    steps:
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          TITLE: Reviews and source checks are due
          COUNT: ${{ needs.report.outputs.count }}
          BODY: ${{ needs.report.outputs.body }}
        run: |
          enabled=$(gh api "repos/$GH_REPO" --jq .has_issues)
          if [ "$enabled" = false ]; then exit 0; fi
          number=$(gh api --paginate "repos/$GH_REPO/issues?state=open&per_page=100" |
            jq -s 'add | map(select(.title == env.TITLE and .user.login == "github-actions[bot]")) | .[0].number // empty')
          if [ -n "$number" ]; then
            gh api --silent -X PATCH "repos/$GH_REPO/issues/$number" -f body="$BODY" \
              -f state="$(if [ "$COUNT" = 0 ]; then echo closed; else echo open; fi)"
          elif [ "$COUNT" != 0 ]; then
            gh api --silent "repos/$GH_REPO/issues" -f title="$TITLE" -f body="$BODY"
          fi
