packages:
  - packages/*
  - apps/*
  - tooling/*
  - examples

catalog:
  "@arethetypeswrong/cli": 0.18.6
  "@astrojs/starlight": 0.43.3
  "@aws-sdk/client-s3": ^3.1204.0
  "@aws-sdk/credential-providers": ^3.1205.0
  "@biomejs/biome": 2.6.13
  "@changesets/cli": 3.2.0
  "@hono/node-server": 2.2.0
  "@humanwhocodes/momoa": ^3.3.16
  "@informalsystems/quint": 0.35.1
  "@libsql/client": 0.18.0
  "@libsql/kysely-libsql": 0.4.1
  "@nats-io/transport-node": ^3.5.0
  "@nestjs/common": 12.9.0
  "@nestjs/core": 12.9.0
  "@nestjs/schedule": 12.0.5
  "@opentelemetry/api": 1.10.0
  "@opentelemetry/context-async-hooks": 3.2.0
  "@opentelemetry/core": 3.2.0
  "@opentelemetry/sdk-trace": 3.2.0
  "@smithy/core": ^3.45.0
  "@stryker-mutator/api": 10.3.0
  "@stryker-mutator/core": 10.3.0
  "@types/express": 5.0.6
  "@types/node": ^26.6.13
  "@types/pg": 8.23.1
  "@types/semver": 7.8.0
  "@seriousme/openapi-schema-validator": 2.12.0
  "@valibot/to-json-schema": ^1.8.1
  "@vitest/coverage-v8": 5.1.2
  "@types/node-forge": ^1.3.14
  age-encryption: ^0.4.0
  astro: 7.5.8
  axe-core: 4.14.2
  better-sqlite3: 13.3.0
  close-with-grace: ^2.5.0
  commander: ^15.1.0
  # `@OncePer` must use the same calendar as @nestjs/schedule, and version 5 handles DST differently.
  cron: 4.4.0
  croner: 11.2.3
  drizzle-orm: 0.45.4
  express: 5.3.0
  express-rate-limit: 8.7.6
  fast-check: ^5.0.1
  fastify: 5.12.13
  # Raising this gives some apps a second copy of Hono, and the server rejects routes from that copy.
  hono: ^5.0.9
  ioredis: 6.2.0
  knip: 6.63.0
  kysely: 0.29.10
  leven: ^4.1.0
  micromark: 4.0.3
  msgpackr: ^2.1.6
  node-cron: 4.7.0
  node-forge: ^2.0.1
  oxc-parser: 0.166.0
  oxlint: 1.101.0
  oxlint-tsgolint: 7.1.2003
  pg: 8.23.1
  pino: ^10.4.0
  playwright-core: 1.66.1
  preact: 11.3.1
  publint: 0.3.25
  redlock: 5.0.0-beta.2
  remark-cli: 12.0.1
  remark-validate-links: 13.1.0
  rolldown: 1.6.0
  rolldown-plugin-dts: 0.31.3
  semver: 7.8.6
  shell-quote: 1.12.1
  string-width: ^9.0.0
  turbo: 2.11.20
  typescript: 7.1.2
  valibot: ^1.6.0
  vitest: 5.1.2
  yaml: 2.9.1
  zod: 4.7.4
  ajv: 8.21.0
  "@prometheus-io/client": 0.16.1
  dns-packet: 5.6.1
  "@types/dns-packet": 5.6.5
  github-slugger: 2.0.0
  highlight.js: 11.13.1
  mdast-util-from-markdown: 2.1.0
  mdast-util-to-string: 4.0.0
  unist-util-visit: 5.2.0
  ultrahtml: 1.7.0
catalogMode: strict

# The root package.json doesn't list any tools, because npm would download all of them when it
# installs from a Git URL. They belong to tooling/repo instead: its `dependencies` build the
# packages, and its `devDependencies` check them. Hoisting makes them available everywhere.
publicHoistPattern:
  - "@biomejs/biome"
  - "@changesets/cli"
  - "@types/node"
  - knip
  - oxlint
  - oxlint-tsgolint
  - remark-cli
  - remark-validate-links
  - turbo
  - typescript
  - vitest

# pnpm would install the whole workspace before every script, but `pack-all` only needs a fraction
# of it. The scripts that people run in a fresh clone install what they need themselves.
verifyDepsBeforeRun: false

engineStrict: true

# The "packageManager" field is only there for Turborepo, so don't let pnpm install itself from it.
pmOnFail: ignore

disallowWorkspaceCycles: true
strictPeerDependencies: true
blockExoticSubdeps: true
minimumReleaseAge: 1440
saveExact: true

# better-sqlite3 ships with prebuilt binaries, so there's nothing to compile.
allowBuilds:
  better-sqlite3: false
  protobufjs: false

overrides:
  # Quint's version range also matches 0.5.0-dev, which fails to load.
  antlr4ts: 0.5.0-alpha.4
  # The codec doesn't use msgpackr's native addon, but would bundle it if it were installed.
  "msgpackr-extract:optional": "-"
  # Astro only uses sharp to resize images, and the site serves its images unmodified.
  "sharp:optional": "-"

patchedDependencies:
  # When a package has a breaking change, Changesets only gives its dependents a patch bump, and
  # this isn't configurable. Users with `^` ranges would get the breaking change through them.
  "@changesets/assemble-release-plan": tooling/release/patches/assemble-release-plan.patch
  # The codec bundles msgpackr without its native addon. If the bundled package.json still listed
  # the addon, `npm ci` would reject the lockfile in any project that uses the codec.
  msgpackr: packages/codec-msgpack/patches/msgpackr.patch
