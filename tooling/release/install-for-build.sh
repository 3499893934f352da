#!/bin/sh
# Installs only what it takes to build and pack the published packages, which leaves out the
# website, the linters and the test libraries.
#
# The build also reads a few development dependencies, such as the types of optional peers. Those
# are listed in this package's `dependencies`, and hoisted so that every package can find them.
set -eu

# A contributor's clone already has everything, and `--prod` would uninstall most of it.
[ -e node_modules/vitest ] && exec pnpm install

# Checking the lockfile's release dates again would download the metadata of every package in it.
# The downloads are still verified against its hashes.
exec pnpm install --frozen-lockfile --trust-lockfile --prod --shamefully-hoist --filter='!@quorate/docs'
