#!/bin/sh
# The root package's `prepare` script, which builds the commands for `npm install GIT_URL`. npm runs
# it in a temporary clone, and then installs this directory.
#
# npm exits without waiting for that clone to be deleted, so anything with many files would be left
# behind. We therefore build in a copy, and only add one archive to the clone (see unpack.sh).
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

# npm runs this script twice.
archive=$PWD/tooling/release/git-install/built.tar
[ -f "$archive" ] && exit 0

TMPDIR=$(mktemp -d)
export TMPDIR
trap 'rm -rf "$TMPDIR"' EXIT
trap 'exit 1' HUP INT TERM

# These settings describe the user's install, and would misdirect or cut short the ones below.
unset NODE_ENV npm_config_global npm_config_location npm_config_prefix npm_config_omit \
  npm_config_production npm_config_only npm_config_workspace npm_config_workspaces

cp -R . "$TMPDIR/source"
cd "$TMPDIR/source"
pnpm=$(node -p 'require("./package.json").packageManager')
# Include the commands' optional peers, because users can't add packages to this installation.
npx -y "$pnpm" pack-all "$TMPDIR/project" \
  @quorate/counter @quorate/cli @quorate/demo @quorate/archive-s3 @quorate/sqlite
age=age-encryption@$(npx -y "$pnpm" config get catalog.age-encryption)

cd "$TMPDIR/project"
npm install "$age" --include=optional --bin-links --install-strategy=hoisted --ignore-scripts

# Fail now if the commands can't start, because npm ignores a failed optional dependency.
node_modules/.bin/quorate-counter --version
tar -cf "$archive" node_modules
