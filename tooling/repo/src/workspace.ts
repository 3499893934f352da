// Lists the workspace's packages and reads their manifests.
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
  /** Relative to the workspace root and using forward slashes, for example `packages/core`. */
  readonly folder: string;
  readonly manifest: Manifest;
}

/** Lifecycle scripts that run when a package is installed. */
export const installScripts: readonly string[] = [
  "preinstall",
  "install",
  "postinstall",
  "prepare",
  "prepublish",
];

/** The absolute path of the workspace root. */
export const root: string = resolve(import.meta.dirname, "../../..");

/** Returns every package in the workspace, sorted by directory. */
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

/** Returns the packages that are published to npm. */
export function publishedPackages(at: string = root): readonly WorkspacePackage[] {
  return workspacePackages(at).filter(({ manifest }) => manifest.private !== true);
}

/**
 * Returns the `packages:` list from pnpm-workspace.yaml. Ours is a simple flat list, so there's no
 * need for a YAML parser.
 */
export function packagePatterns(yaml: string): readonly string[] {
  const list = /^packages:\n((?: +- .+\n?)*)/m.exec(yaml)?.[1];
  if (list === undefined) {
    throw new Error('pnpm-workspace.yaml doesn\'t contain a "packages:" line');
  }
  return list.match(/(?<=- +"?)[^"\s]+/g) ?? [];
}
