// Fails with a clear message if the workspace's own Node.js wasn't installed and the host's version
// is too old. This file is plain JavaScript so that old versions can still run it.
import { readFileSync } from "node:fs";

const { engines } = JSON.parse(
  readFileSync(new URL("../../package.json", import.meta.url), "utf8"),
);
const wantedMajor = Number.parseInt(engines.node.replace(/^\D+/, ""));
const isTooOld = Number.parseInt(process.versions.node) < wantedMajor;

if (isTooOld) {
  process.stderr.write(
    `This workspace requires Node.js ${engines.node}, but its scripts are running on ` +
      `${process.versions.node} (${process.execPath}).\nIt normally installs its own Node.js as ` +
      "an optional dependency, but that was skipped.\nDelete node_modules and run `pnpm install` " +
      "without `--no-optional`.\nIf `packageExtensions` in pnpm-workspace.yaml doesn't cover " +
      "this platform, put a newer Node.js on your PATH.\n",
  );
  process.exit(1);
}
