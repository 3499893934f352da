#!/bin/sh
# The shell of every script in this workspace: sh, after a check that the workspace's Node starts.
#
# That Node needs libatomic, which a minimal Debian lacks. This script then unpacks the library from
# Debian's package into a cache folder, which needs no root. It is written in sh, because Node
# cannot start before that.
set -u
root=$(cd "$(dirname "$0")/../.." && pwd) || exit 1
cache=$root/node_modules/.cache/quorate/libatomic
PATH=$root/node_modules/.bin:$PATH
export PATH TURBO_TELEMETRY_DISABLED=1

# Fails if Node does not start or is too old. $node_output then has the reason.
start_node() {
  node_output=$(node "$root/tooling/repo/guard.js" 2>&1)
}

lacks_libatomic() {
  case $node_output in
    *"loading shared libraries: libatomic.so.1:"*) true ;;
    *) false ;;
  esac
}

# Fills a temporary folder and renames it, so that two processes can run this at the same time.
fetch_libatomic() (
  mkdir -p "$(dirname "$cache")" && work=$(mktemp -d "$cache-XXXXXX") && cd "$work" || exit 1
  trap 'rm -rf "$work"' EXIT
  get() { apt-get -q -o APT::Sandbox::User=root -o Acquire::Retries=3 "$@"; }
  get_with_own_lists() { get -o Dir::State="$work/state" -o Dir::Cache="$work/cache" "$@"; }

  mkdir -p state/lists/partial cache/archives/partial
  # Updating the system's package lists needs root. If they lack the package, fetch private lists.
  if ! get download libatomic1; then
    get_with_own_lists update && get_with_own_lists download libatomic1 || exit 1
  fi
  dpkg-deb -x libatomic1_*.deb tree || exit 1
  mv -T tree/usr/lib/*-linux-gnu* "$cache" || [ -d "$cache" ]
)

start_node && exec sh "$@"

if lacks_libatomic; then
  # All processes that the command starts inherit this variable.
  export LD_LIBRARY_PATH="$cache${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}"
  if [ ! -d "$cache" ]; then
    echo "Node needs libatomic.so.1. Unpacking it from Debian's package libatomic1." >&2
    log=$(fetch_libatomic 2>&1) || echo "$log" >&2
  fi
fi
if ! start_node; then
  echo "$node_output" >&2
  if lacks_libatomic; then
    echo "Node needs libatomic.so.1, and Debian's package with it could not be unpacked." >&2
    echo "Install it with: apt-get install libatomic1 (Fedora: dnf install libatomic)" >&2
  fi
  exit 1
fi
exec sh "$@"
