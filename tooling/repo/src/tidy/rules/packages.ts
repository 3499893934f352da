// Lint rules for package manifests, dependencies and scripts.
import { isBuiltin } from "node:module";
import { dirname, join } from "node:path/posix";
import { isDeepStrictEqual } from "node:util";
import { tierOfFile } from "../../tiers.ts";
import { installScripts, type Manifest } from "../../workspace.ts";
import { arrowsOf } from "../arrows.ts";
import type { Findings, Package, Repository } from "../repository.ts";
import { packageName } from "../source.ts";

const scope = "@quorate/";
/**
 * These packages have to be unscoped for `npm install quorate` and `npm create quorate` to work.
 */
const unscoped = ["quorate", "create-quorate"];
const nodeRange = ">=26";
/** Any package can use these in its tests. */
const ownTestTools = ["repo", "testkit"];
/** The packages whose `dependencies` are available to every build. */
const buildTools = ["tooling/repo", "tooling/release"];

/**
 * Checks that manifests only declare the dependencies allowed by `arrows.ts`, including dev
 * dependencies.
 */
export function* manifestArrows({ packages }: Repository): Findings {
  const all = packages.map(({ manifest }) => shortName(manifest.name));
  const forbidden = (names: readonly string[], allowed: readonly string[]) =>
    names.filter((name) => isOwn(name) && !allowed.includes(shortName(name)));
  for (const { folder, manifest, about } of packages) {
    const arrows = arrowsOf(folder, all);
    if (arrows === undefined) {
      const message =
        "this package isn't in the dependency graph; add it to tooling/repo/src/tidy/arrows.ts";
      yield { path: `${folder}/package.json`, message };
      continue;
    }
    const { mayImport, testsMayImport = [] } = arrows;
    const used = runtimeDependencies(manifest);
    const usedByTests = Object.keys(manifest.devDependencies ?? {});
    const inTests = [...mayImport, ...testsMayImport];
    for (const name of forbidden(used, mayImport)) {
      yield about(
        name,
        `${folder} can't depend on ${name} (allowed: ${list(mayImport)}); remove the ` +
          "dependency or move the code",
      );
    }
    for (const name of forbidden(usedByTests, [...inTests, ...ownTestTools])) {
      yield about(
        name,
        `tests in ${folder} can't use ${name} (allowed: ${list(inTests)}); move the test to a ` +
          "higher-level package",
      );
    }
  }
}

/**
 * Checks that packages don't import each other's files by path, and that shipped code only imports
 * runtime dependencies. Other undeclared imports are caught by knip.
 */
export function* importArrows({ packages }: Repository): Findings {
  for (const owner of packages) {
    for (const { path, imports } of owner.sources) {
      for (const { specifier, line } of imports) {
        const message = importProblem(owner, { path, specifier });
        if (message !== undefined) yield { path, line, message, subject: specifier };
      }
    }
  }
}

function importProblem(
  { folder, manifest }: Package,
  { path, specifier }: Record<"path" | "specifier", string>,
) {
  if (specifier.startsWith(".")) {
    if (join(dirname(path), specifier).startsWith(`${folder}/`)) return undefined;
    return `"${specifier}" is outside this package; import the other package by name`;
  }
  const name = packageName(specifier);
  const isPath = /^\/(src|test)\//.test(specifier.slice(name.length));
  if (isOwn(name) && isPath) {
    return (
      `"${specifier}" isn't an entry point; move the test to ${name}, or move the helper to ` +
      "testkit"
    );
  }
  const isShipped = !folder.startsWith("tooling/") && path.startsWith(`${folder}/src/`);
  if (!isShipped || isBuiltin(specifier)) return undefined;
  const available = [...runtimeDependencies(manifest), ...(arrowsOf(folder, [])?.bundles ?? [])];
  if (available.includes(name)) return undefined;
  return `${name} isn't a dependency of ${folder}`;
}

/**
 * Checks that `pack-all` can build every published package. It doesn't install dev dependencies, so
 * any that shipped code imports (such as an optional peer's types) must be listed separately.
 */
export function* buildDependencies({ packages, published }: Repository): Findings {
  const tools = packages.filter(({ folder }) => buildTools.includes(folder));
  const provided = tools.flatMap(({ manifest }) => Object.keys(manifest.dependencies ?? {}));
  for (const { folder, manifest, sources, about } of published) {
    const shipped = sources.filter(({ path }) => path.startsWith(`${folder}/src/`));
    const imports = shipped.flatMap((source) => source.imports);
    const imported = new Set(imports.map(({ specifier }) => packageName(specifier)));
    for (const name of Object.keys(manifest.devDependencies ?? {})) {
      const isImported = imported.has(name.replace("@types/", ""));
      if (!isImported || isOwn(name) || provided.includes(name)) continue;
      yield about(name, `the build needs ${name}; add it to "dependencies" in tooling/release`);
    }
  }
}

/**
 * Checks that the project references in tsconfig.json match package.json. Otherwise a package could
 * be built before its dependencies, or compile against a package that it doesn't declare.
 */
export function* projectReferences({ packages, files }: Repository): Findings {
  for (const { folder, manifest } of packages) {
    const path = `${folder}/tsconfig.json`;
    if (!files.has(path)) continue;
    const references: readonly { path: string }[] =
      JSON.parse(files.get(path) ?? "").references ?? [];
    const referenced = references.map((reference) => join(folder, reference.path));
    const dependencies = { ...manifest.dependencies, ...manifest.optionalDependencies };
    const needed = packages
      .filter((one) => one.manifest.name in dependencies)
      .map((one) => one.folder);
    for (const name of needed.filter((one) => !referenced.includes(one))) {
      yield { path, message: `"references" must include ${name}, because it's a dependency` };
    }
    // References to peer dependencies are optional, since they're only needed if the source uses
    // the peer's types.
    const allowed = packages
      .filter((one) => runtimeDependencies(manifest).includes(one.manifest.name))
      .map((one) => one.folder);
    for (const name of referenced.filter((one) => !allowed.includes(one))) {
      yield { path, message: `"references" includes ${name}, which isn't a dependency` };
    }
  }
}

/**
 * Checks that published packages have a consistent licence, `engines` field and entry point format,
 * and don't have install scripts.
 */
export function* manifests({ published, files }: Repository): Findings {
  for (const { folder, manifest } of published) {
    const {
      type,
      license,
      engines,
      description,
      publishConfig,
      dependencies = {},
      scripts = {},
    } = manifest;
    const [, folderName = ""] = folder.split("/");
    const name = unscoped.includes(folderName) ? folderName : scope + folderName;
    const expectations: Record<string, boolean> = {
      [`"name" must be "${name}"`]: manifest.name === name,
      '"type" must be "module"': type === "module",
      '"license" must be "MIT"': license === "MIT",
      "LICENSE must match the root LICENSE":
        files.has("LICENSE") && files.get(`${folder}/LICENSE`) === files.get("LICENSE"),
      [`"engines" must be node ${nodeRange}`]: isDeepStrictEqual(engines, { node: nodeRange }),
      '"description" must be set': typeof description === "string",
      '"publishConfig" must set "access", and "exports" without the source condition':
        "access" in Object(publishConfig) && "exports" in Object(publishConfig),
      "the source condition must not be published": !JSON.stringify(publishConfig ?? {}).includes(
        "quorate-source",
      ),
      'dependencies must use "workspace:^" or "catalog:"':
        // The counter service pins the packages that it bundles, which is checked by its own build.
        folder === "apps/counter" || Object.values(dependencies).every(isSharedRange),
    };
    for (const script of installScripts) {
      expectations[`the "${script}" script isn't allowed, because it runs on install`] = !(
        script in scripts
      );
    }
    for (const [message, holds] of Object.entries(expectations)) {
      if (!holds) yield { path: `${folder}/package.json`, message };
    }
  }
}

/**
 * Checks that a package has a script for every tier it has tests in. Otherwise those tests would
 * never run.
 */
export function* tierScripts({ packages }: Repository): Findings {
  for (const { folder, manifest, sources } of packages) {
    for (const tier of new Set(sources.flatMap(({ path }) => tierOfFile(path) ?? []))) {
      const command = `vitest run --project ${tier.name}`;
      if (manifest.scripts?.[tier.task] === command) continue;
      const message = `add the script "${tier.task}": "${command}"`;
      yield { path: `${folder}/package.json`, message };
    }
  }
}

function isOwn(name: string): boolean {
  return name.startsWith(scope) || unscoped.includes(name);
}

function shortName(name: string): string {
  return name.replace(scope, "");
}

function runtimeDependencies({
  dependencies,
  peerDependencies,
  optionalDependencies,
}: Manifest): readonly string[] {
  return Object.keys({ ...dependencies, ...peerDependencies, ...optionalDependencies });
}

function isSharedRange(range: string): boolean {
  return range === "workspace:^" || range === "catalog:";
}

function list(names: readonly string[]): string {
  return names.join(", ") || "nothing";
}
