// Lists the published packages and their entry points.
import { globSync } from "node:fs";
import { dirname, join } from "node:path/posix";
import * as v from "valibot";
import { readText, repositoryRoot } from "../site/repository.ts";

export interface Package {
  readonly name: string;
  readonly description: string;
  readonly folder: string;
  /** Maps each public import specifier to its source file. */
  readonly entryPoints: ReadonlyMap<string, string>;
  /** Like `entryPoints`, but for the entry points that only Quorate's own packages import. */
  readonly internalEntryPoints: ReadonlyMap<string, string>;
}

const manifestSchema = v.object({
  name: v.string(),
  description: v.string(),
  private: v.optional(v.boolean()),
  exports: v.optional(
    v.record(v.string(), v.union([v.string(), v.record(v.string(), v.string())])),
    {},
  ),
});

export function publishedPackages(): Package[] {
  const manifests = globSync("{packages,apps}/*/package.json", { cwd: repositoryRoot });
  return manifests.flatMap(readPackage).toSorted((a, b) => a.name.localeCompare(b.name, "en"));
}

function readPackage(path: string): Package[] {
  const manifest = v.parse(manifestSchema, JSON.parse(readText(path)));
  if (manifest.private === true) return [];
  const folder = dirname(path);
  const entryPoints = new Map<string, string>();
  const internalEntryPoints = new Map<string, string>();
  for (const [entry, target] of Object.entries(manifest.exports)) {
    const isPublished = typeof target === "object" && "types" in target;
    // Skip `./register`, which is a preload script and doesn't export anything.
    if (!isPublished || entry === "./register") continue;
    const list = entry.endsWith("/internal") ? internalEntryPoints : entryPoints;
    list.set(join(manifest.name, entry), join(folder, target["quorate-source"] ?? ""));
  }
  const { name, description } = manifest;
  return [{ name, description, folder, entryPoints, internalEntryPoints }];
}
