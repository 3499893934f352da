#!/bin/sh
# The root package's `prepare` script, which builds the commands for `npm install GIT_URL`. npm runs
# it in a temporary clone, and then installs this directory.
set -eu

# Do nothing in a user's own clone, where `pnpm install` runs this script too.
case $PWD in
  */_cacache/tmp/git-clone*) ;;
  *) exit 0 ;;
esac

# With `-g`, npm replaces the directory that it's about to install into with a link to the temporary
# clone. Restore the directory, or the commands would disappear along with the clone.
target=${npm_config_global_prefix-}/lib/node_modules/quorate-workspace
if [ -L "$target" ] && [ "$target" -ef . ]; then
  rm "$target"
  mkdir "$target"
fi

# npm runs this script twice, and the `pnpm install` below runs it again.
built=$PWD/tooling/release/git-install/built
[ -d "$built" ] && exit 0
mkdir "$built"

TMPDIR=$(mktemp -d)
export TMPDIR
trap 'rm -rf "$TMPDIR"' EXIT
trap 'exit 1' HUP INT TERM

# These settings describe the user's install, and would misdirect or cut short the ones below.
unset NODE_ENV npm_config_global npm_config_location npm_config_prefix npm_config_omit \
  npm_config_production npm_config_only npm_config_workspace npm_config_workspaces

# npm put the clone's node_modules/.bin first, but the Node.js that pnpm installs there may only be
# able to start through script-shell.sh. Keep running npm on the host's version.
PATH=$(dirname "$npm_node_execpath"):$PATH

# npm has installed the root's dev dependencies, but the build needs the whole workspace.
rm -rf node_modules
pnpm=$(node -p 'require("./package.json").packageManager')
npx -y "$pnpm" install --frozen-lockfile
# Include the commands' optional peers, because users can't add packages to this installation.
npx -y "$pnpm" pack-all "$TMPDIR/project" \
  @quorate/counter @quorate/cli @quorate/demo @quorate/archive-s3 @quorate/sqlite
age=age-encryption@$(npx -y "$pnpm" config get catalog.age-encryption)

# script-shell.sh only unpacks this library if the host doesn't have it.
libatomic=$PWD/node_modules/.cache/quorate/libatomic/libatomic.so.1

cd "$TMPDIR/project"
npm install "$age" --include=optional --bin-links --install-strategy=hoisted --ignore-scripts
# If the host's Node.js is too old, `pack-all` added a newer one. We only need its executable,
# and libatomic if that's missing.
if [ -e node_modules/.bin/node ]; then
  cp -L node_modules/.bin/node "$built/node"
  if [ -e "$libatomic" ]; then
    mkdir "$built/lib"
    cp -L "$libatomic" "$built/lib"
  fi
  rm -r "$(dirname "$(dirname "$(readlink -f node_modules/.bin/node)")")"
fi
mv node_modules "$built"

# Fail now if the commands can't start, because npm ignores a failed optional dependency.
"$built/../quorate-counter" --version
