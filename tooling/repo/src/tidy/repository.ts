// An in-memory view of the repository's files for the lint rules to check. This lets the rules' own
// tests build small repositories from strings.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Manifest } from "../workspace.ts";
import { isSourcePath, lineAt, parseSource, type SourceFile } from "./source.ts";

/** A lint rule that checks the whole repository. */
export type Rule = (repository: Repository) => Findings;
export type Findings = Iterable<Finding>;

export interface Finding {
  readonly path: string;
  /** Defaults to 1. */
  readonly line?: number;
  /** Describes the problem and how to fix it. */
  readonly message: string;
  /**
   * The function or name that breaks the rule, which lets an exception be narrower than a whole
   * file.
   */
  readonly subject?: string;
}

export interface Repository {
  /**
   * The contents of each file, sorted by path. Paths are relative to the root and use forward
   * slashes.
   */
  readonly files: ReadonlyMap<string, string>;
  readonly sources: readonly SourceFile[];
  readonly packages: readonly Package[];
  /** The packages that are published to npm. */
  readonly published: readonly Package[];
}

export interface Package {
  /** Relative to the repository root, for example `packages/core`. */
  readonly folder: string;
  readonly manifest: Manifest & Readonly<Record<string, unknown>>;
  readonly sources: readonly SourceFile[];
  /** Creates a finding that points to the dependency's line in package.json. */
  readonly about: (dependency: string, message: string) => Finding;
}

/**
 * Reads every file in the working tree that's either tracked by Git, or untracked but not ignored.
 */
export function readRepository(root: string): Repository {
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const paths = execFileSync("git", args, {
    cwd: root,
    encoding: "utf8",
    maxBuffer: 2 ** 26,
  }).split("\0");
  const texts = paths
    .filter((path) => path !== "" && existsSync(join(root, path)))
    .map((path) => [path, readFileSync(join(root, path), "utf8")] as const);
  // Keep binary files as empty entries. They don't have any text to check, but documents can link
  // to them.
  return repositoryOf(
    Object.fromEntries(texts.map(([path, text]) => [path, text.includes("\0") ? "" : text])),
  );
}

export function repositoryOf(texts: Readonly<Record<string, string>>): Repository {
  const files = Object.entries(texts).toSorted(([a], [b]) => (a < b ? -1 : 1));
  const sources = files
    .filter(([path]) => isSourcePath(path))
    .map(([path, text]) => parseSource(path, text));
  const packages = files.flatMap(([path, text]): Package[] => {
    const folder = /^((packages|apps|tooling)\/[^/]+|examples)\/package\.json$/.exec(path)?.[1];
    if (folder === undefined) return [];
    const own = sources.filter((source) => source.path.startsWith(`${folder}/`));
    const lineOf = (dependency: string) => lineAt(text, text.indexOf(`"${dependency}":`));
    const about = (subject: string, message: string) => ({
      path,
      line: lineOf(subject),
      message,
      subject,
    });
    return [{ folder, manifest: JSON.parse(text), sources: own, about }];
  });
  return {
    files: new Map(files),
    sources,
    packages,
    published: packages.filter(({ manifest }) => !manifest.private),
  };
}
