#!/bin/sh
# Usage: run.sh FILE [ARGUMENT...]. Runs a file from the packages that prepare.sh built, using their
# own copy of Node.js if they have one.
#
# This is a shell script so that it can `exec`. Node.js 20 could only start a child process, which
# would keep running after its parent was killed.
quorate_built=$(dirname "$0")/built
quorate_file=$quorate_built/node_modules/$1
shift

if [ ! -f "$quorate_file" ]; then
  echo "Quorate's commands weren't built when this package was installed." >&2
  echo "Install it again with \`npm install GIT_URL\`, and allow its \`prepare\` script to run." >&2
  exit 1
fi
# Node.js needs libatomic, so prepare.sh adds a copy on hosts that don't have it.
if [ -d "$quorate_built/lib" ]; then
  export LD_LIBRARY_PATH="$quorate_built/lib${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}"
fi
[ -x "$quorate_built/node" ] && exec "$quorate_built/node" "$quorate_file" "$@"
exec node "$quorate_file" "$@"
