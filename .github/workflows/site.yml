# Publishes the docs site to GitHub Pages. See apps/docs/README.md for how to enable this workflow.
name: Site
on:
  push:
    branches: [main]
  workflow_dispatch:
concurrency: site
permissions:
  contents: read

jobs:
  build:
    if: github.ref == 'refs/heads/main' && vars.PUBLISH_SITE == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      - id: pages
        uses: actions/configure-pages@v5
      - run: npx -y pnpm@12.32.0 install --frozen-lockfile
      - name: Build the site and check its links against the public URL
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
        run: npx -y pnpm@12.32.0 -C apps/docs test:e2e site/links
      - uses: actions/upload-pages-artifact@v4
        with:
          path: apps/docs/dist

  publish:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
