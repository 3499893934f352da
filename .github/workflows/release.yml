# Keeps a version bump pull request open whenever there are unreleased changesets on main. Merging
# that pull request publishes the new versions. See RELEASING.md.
name: Release
on:
  push:
    branches: [main]
  workflow_dispatch:
concurrency: release
permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  pull-request:
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      actions: write
      contents: write
      pull-requests: write
    outputs:
      waiting: ${{ steps.changesets.outputs.waiting }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      - id: changesets
        run: |
          waiting=$(find .changeset -maxdepth 1 -name '*.md' ! -name README.md | wc -l)
          echo "waiting=$waiting" >> "$GITHUB_OUTPUT"
      - name: Update versions and changelogs
        if: steps.changesets.outputs.waiting != '0'
        run: |
          npx -y pnpm@12.32.0 install --frozen-lockfile
          npx -y pnpm@12.32.0 next-versions
          npx -y pnpm@12.32.0 format
      - name: Open or update the pull request
        if: steps.changesets.outputs.waiting != '0'
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          git switch -c next-release
          git add --all
          git -c user.name='github-actions[bot]' \
            -c user.email='github-actions[bot]@users.noreply.github.com' \
            commit -m 'Release new versions'
          git push --force origin next-release
          if [ "$(gh pr list --head next-release --json number --jq length)" = 0 ]; then
            gh pr create --head next-release --title 'Release new versions' \
              --body 'Merging this publishes the packages. See RELEASING.md.'
          fi
          # Start CI explicitly, because pushes that use GITHUB_TOKEN don't trigger other workflows.
          gh workflow run ci.yml --ref next-release

  publish:
    needs: [test, pull-request]
    if: needs.pull-request.outputs.waiting == '0' && vars.PUBLISH == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    environment: npm
    permissions:
      contents: write
      id-token: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      - run: npx -y pnpm@12.32.0 install --frozen-lockfile
      - name: Publish
        env:
          NPM_CONFIG_PROVENANCE: "true"
          # The token is only needed the first time a package is published. Later releases use npm's
          # trusted publishing.
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: |
          registry=$(npm config get registry)
          if [ -n "$NPM_TOKEN" ]; then
            npm config set "${registry#https:}:_authToken" "$NPM_TOKEN"
          fi
          npx -y pnpm@12.32.0 release
      - run: git push origin --tags
