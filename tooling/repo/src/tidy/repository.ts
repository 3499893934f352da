// The input of the rules: the paths and contents of all files. The tests of the rules build small
// repositories from strings.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Manifest } from "../workspace.ts";
import { isSourcePath, lineAt, parseSource, type SourceFile } from "./source.ts";

/** A house rule: it checks the whole repository. */
export type Rule = (repository: Repository) => Findings;
export type Findings = Iterable<Finding>;

export interface Finding {
  readonly path: string;
  /** Default: 1. */
  readonly line?: number;
  /** The problem and its remedy. */
  readonly message: string;
  /** The function or name that breaks the rule. An exception can be limited to this subject. */
  readonly subject?: string;
}

export interface Repository {
  /**
   * The text of each file, sorted by path. Paths are relative to the root, with forward slashes.
   */
  readonly files: ReadonlyMap<string, string>;
  readonly sources: readonly SourceFile[];
  readonly packages: readonly Package[];
  /** The packages that users install. */
  readonly published: readonly Package[];
}

export interface Package {
  /** Relative to the root: `packages/core`. */
  readonly folder: string;
  readonly manifest: Manifest & Readonly<Record<string, unknown>>;
  readonly sources: readonly SourceFile[];
  /** Returns a finding at the line of a dependency in the manifest. */
  readonly about: (dependency: string, message: string) => Finding;
}

/** Reads the working tree: every file that git tracks, and new ones that it does not ignore. */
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
  // A binary file has no text to check, but documents may link to it.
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
