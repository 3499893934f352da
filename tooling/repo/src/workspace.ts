// The folders and manifests of the workspace's packages.
import { existsSync, globSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";

export interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly private?: boolean;
  readonly engines?: { readonly node?: string };
  readonly bin?: Readonly<Record<string, string>>;
  readonly exports?: Readonly<Record<string, string | Readonly<Record<string, string>>>>;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

export interface WorkspacePackage {
  /** Relative to the workspace's root, with forward slashes: `packages/core`. */
  readonly folder: string;
  readonly manifest: Manifest;
}

/** The scripts that run when a package is installed. */
export const installScripts: readonly string[] = [
  "preinstall",
  "install",
  "postinstall",
  "prepare",
  "prepublish",
];

/** Absolute path of the workspace's root. */
export const root: string = resolve(import.meta.dirname, "../../..");

/** Every package of the workspace, sorted by folder. */
export function workspacePackages(at: string = root): readonly WorkspacePackage[] {
  return packagePatterns(readFileSync(join(at, "pnpm-workspace.yaml"), "utf8"))
    .flatMap((pattern) => globSync(pattern, { cwd: at }))
    .filter((folder) => existsSync(join(at, folder, "package.json")))
    .toSorted()
    .map((folder) => ({
      folder,
      manifest: JSON.parse(readFileSync(join(at, folder, "package.json"), "utf8")),
    }));
}

/** The packages that users install. */
export function publishedPackages(at: string = root): readonly WorkspacePackage[] {
  return workspacePackages(at).filter(({ manifest }) => manifest.private !== true);
}

/**
 * Returns the list under `packages:`. Our own file has a flat list, so no YAML parser is needed.
 */
export function packagePatterns(yaml: string): readonly string[] {
  const list = /^packages:\n((?: +- .+\n?)*)/m.exec(yaml)?.[1];
  if (list === undefined) throw new Error('pnpm-workspace.yaml has no line "packages:"');
  return list.match(/(?<=- +"?)[^"\s]+/g) ?? [];
}
