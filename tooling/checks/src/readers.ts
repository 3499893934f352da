// The tests that read files of the repository without importing them. `pnpm test:changed` runs
// such a test when one of its files changes.

/** For each test file, the files and folders that it reads. Paths are relative to the root. */
export const readers: Readonly<Record<string, readonly string[]>> = {
  "apps/counter/test/cli/restore-steps.test.ts": ["docs/operate/restore.md"],
  "packages/cli/test/config/documents.test.ts": [
    "docs/deploy/limits.md",
    "docs/deploy/configuration-keys.md",
  ],
  "apps/counter/test/deploy/files.test.ts": [
    "deploy/",
    "docs/deploy/",
    "packages/create-quorate/templates/app/",
  ],
  "apps/counter/test/monitoring/metrics.test.ts": ["deploy/monitoring/", "docs/operate/metrics.md"],
  "apps/counter/test/operator-day.test.ts": ["docs/deploy/", "docs/operate/", "docs/use/"],
  "apps/docs/test/site/links.test.ts": ["docs/", "README.md", "ARCHITECTURE.md", "CONTRIBUTING.md"],
  "apps/docs/test/site/search.test.ts": [
    "docs/README.md",
    "docs/README.zh-CN.md",
    "docs/operate/troubleshoot.md",
  ],
  "apps/docs/test/site/navigation.test.ts": ["docs/README.md", "docs/README.zh-CN.md"],
  "apps/docs/test/reference/guides.test.ts": ["docs/", "packages/"],
  "examples/test/instances.test.ts": ["packages/locks/README.md"],
  "packages/quorate/test/ten-lines.test.ts": ["README.md", "packages/quorate/README.md"],
  "packages/locks/test/option-tables.test.ts": ["docs/use/schedulers.md"],
  "packages/simulator/test/application.test.ts": ["docs/use/simulate.md"],
  "packages/sqlite/test/operations/monitoring.test.ts": ["docs/operate/sqlite.md"],
  "packages/transport-nats/test/permissions.test.ts": ["packages/transport-nats/README.md"],
  "packages/transport-nats/test/tls.test.ts": ["packages/transport-nats/README.md"],
  "tooling/guides/test/documents.test.ts": [
    "README.md",
    "README.zh-CN.md",
    "apps/",
    "docs/",
    "packages/",
  ],
  "tooling/guides/test/getting-started.test.ts": [
    "docs/getting-started.md",
    "docs/getting-started.zh-CN.md",
  ],
  "tooling/release-check/test/links.test.ts": [
    "README.md",
    "docs/pictures/core.svg",
    "packages/core/README.md",
  ],
};
