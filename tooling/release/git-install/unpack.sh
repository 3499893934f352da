#!/bin/sh
# The root package's `postinstall` script, which unpacks the commands that prepare.sh built.
set -eu

# npm also runs this script in its temporary clone, which has to keep the archive.
case $PWD in
  */_cacache/tmp/git-clone*) exit 0 ;;
esac

cd "$(dirname "$0")"
[ -f built.tar ] || exit 0
mkdir -p built
tar -xof built.tar -C built
rm built.tar
