#!/bin/sh
# Usage: run.sh FILE [ARGUMENT...]. Runs a file from the packages that prepare.sh built.
quorate_file=$(dirname "$0")/built/node_modules/$1
shift

if [ ! -f "$quorate_file" ]; then
  echo "Quorate's commands weren't built when this package was installed." >&2
  echo "Install it again with \`npm install GIT_URL\`, and allow its install scripts to run." >&2
  exit 1
fi
exec node "$quorate_file" "$@"
