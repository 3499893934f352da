#!/bin/sh
# The shell for every package script in this workspace. It checks that the workspace's copy of
# Node.js can start, and then hands over to sh.
#
# Node.js needs libatomic, which isn't part of a minimal Debian installation. If it's missing, we
# unpack the Debian package into a cache directory, which doesn't require root. This has to be a
# shell script because Node.js can't run until that's done.
set -u
# `prepare` doesn't need the workspace's Node.js, so don't make `pnpm install` wait for the check.
[ "${npm_lifecycle_event-}" = prepare ] && exec sh "$@"

root=$(cd "$(dirname "$0")/../.." && pwd) || exit 1
cache=$root/node_modules/.cache/quorate/libatomic
PATH=$root/node_modules/.bin:$PATH
export PATH TURBO_TELEMETRY_DISABLED=1
# Stop the AWS SDK from asking the EC2 metadata service for this host's region and credentials.
export AWS_EC2_METADATA_DISABLED=true

# Fails if Node.js can't start or is too old, leaving the reason in $node_output.
start_node() {
  node_output=$(node "$root/tooling/repo/guard.js" 2>&1)
}

lacks_libatomic() {
  case $node_output in
    *"loading shared libraries: libatomic.so.1:"*) true ;;
    *) false ;;
  esac
}

# Unpacks into a temporary directory and renames it into place, so that concurrent runs are safe.
fetch_libatomic() (
  mkdir -p "$(dirname "$cache")" && work=$(mktemp -d "$cache-XXXXXX") && cd "$work" || exit 1
  trap 'rm -rf "$work"' EXIT
  get() { apt-get -q -o APT::Sandbox::User=root -o Acquire::Retries=3 "$@"; }
  get_with_own_lists() { get -o Dir::State="$work/state" -o Dir::Cache="$work/cache" "$@"; }

  mkdir -p state/lists/partial cache/archives/partial
  # Only root can update the system's package lists, so fall back to a private copy.
  if ! get download libatomic1; then
    get_with_own_lists update && get_with_own_lists download libatomic1 || exit 1
  fi
  dpkg-deb -x libatomic1_*.deb tree || exit 1
  mv -T tree/usr/lib/*-linux-gnu* "$cache" || [ -d "$cache" ]
)

start_node && exec sh "$@"

if lacks_libatomic; then
  # Export the path so that the command's child processes can find the library too.
  export LD_LIBRARY_PATH="$cache${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}"
  if [ ! -d "$cache" ]; then
    echo "Node.js needs libatomic.so.1. Unpacking it from Debian's libatomic1 package." >&2
    log=$(fetch_libatomic 2>&1) || echo "$log" >&2
  fi
fi
if ! start_node; then
  echo "$node_output" >&2
  if lacks_libatomic; then
    echo "Node.js needs libatomic.so.1, but Debian's libatomic1 package couldn't be unpacked." >&2
    echo "Install it with: apt-get install libatomic1 (Fedora: dnf install libatomic)" >&2
  fi
  exit 1
fi
exec sh "$@"
