// Installs published Quorate packages from the configured npm registry.

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Manifest } from "@quorate/repo/workspace";
import { start } from "@quorate/testkit/processes";
import type { Installed } from "./builds.ts";

/**
 * Installs `versions` into `folder`, which must be empty. See `dependenciesOf` for the syntax.
 * Rejects if npm fails.
 */
export async function installPublished(versions: string, folder: string): Promise<Installed> {
  const manifest = { dependencies: dependenciesOf(versions) };
  writeFileSync(join(folder, "package.json"), JSON.stringify(manifest));
  // If this process was started by npx, npm would install into the workspace unless we pass
  // --prefix.
  const flags = ["--prefix", folder, "--ignore-scripts", "--no-audit", "--loglevel=error"];
  const { exitCode, output } = await start(["npm", "install", ...flags], { cwd: folder }).ended;
  if (exitCode !== 0) {
    throw new Error(
      `npm couldn't install ${versions}:\n${output.trim()}\nRun \`npm view @quorate/raft ` +
        "versions` to see what's available. If the codec has a different version, specify that " +
        "too, as in `npm:0.2.0,codec-msgpack@0.1.3`.",
    );
  }
  return { name: `npm:${versions}`, folder };
}

/**
 * Parses a version list such as `0.2.0,core@0.2.1`. The first item is the version of both
 * @quorate/raft and the codec, and any others pin individual packages.
 */
export function dependenciesOf(versions: string): Readonly<Record<string, string>> {
  const [first = "", ...further] = versions.split(",");
  const items = [`raft@${first}`, `codec-msgpack@${first}`, ...further];
  const entries = items.map((item) => {
    const [, name, version] = /^([a-z-]+)@([\w.+-]+)$/.exec(item) ?? [];
    if (name === undefined || version === undefined) {
      throw new Error(
        `"npm:${versions}" is invalid. Use the form \`npm:0.2.0\` or \`npm:0.2.0,core@0.2.1\`.`,
      );
    }
    return [`@quorate/${name}`, version] as const;
  });
  return Object.fromEntries(entries);
}

/** Returns the `NAME@VERSION` of each Quorate package that npm installed. */
export function installedVersions(folder: string): readonly string[] {
  const scope = join(folder, "node_modules/@quorate");
  return readdirSync(scope).map((name) => {
    const manifest: Manifest = JSON.parse(readFileSync(join(scope, name, "package.json"), "utf8"));
    return `${manifest.name}@${manifest.version}`;
  });
}
