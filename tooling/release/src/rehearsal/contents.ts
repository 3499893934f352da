// The `contents` stage downloads each package from the local registry and checks its files,
// manifest, links, imports and types.
import assert from "node:assert/strict";
import { mkdtempSync, writeFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { join } from "node:path";
import { packageName, parseSource } from "@quorate/repo/source";
import {
  installScripts,
  type Manifest,
  publishedPackages,
  type WorkspacePackage,
} from "@quorate/repo/workspace";
import { run } from "@quorate/testkit/processes";
import { publint } from "publint";
import { formatMessage } from "publint/utils";
import { assertNone, check, forAll } from "./checks.ts";
import { brokenLinks, type Host } from "./links.ts";
import { lookUp, readText, type Rehearsal, testRepository } from "./rehearsal.ts";

/** A downloaded package. The paths in `files` are relative to the `unpacked` directory. */
type Packed = {
  readonly tarball: string;
  readonly unpacked: string;
  readonly files: readonly string[];
};

/**
 * Packages may only contain code and top-level documents with upper-case names, such as README.md.
 */
const allowed = /^((dist|src|templates)\/.+|[A-Z]+\.md|LICENSE|package\.json)$/;
const unwanted = /\.tsbuildinfo$|\.test\.[cm]?[jt]s$|(^|\/)\.[^/]+$/;
const required = ["README.md", "CHANGELOG.md", "LICENSE", "package.json"];
const requiredOfLibraries = ["dist/index.js", "dist/index.d.ts"];
const attw = join(import.meta.dirname, "../../node_modules/.bin/attw");

export async function checkContents(rehearsal: Rehearsal): Promise<void> {
  const { checkout } = rehearsal;
  const history = await run(["git", "rev-list", "HEAD"], { cwd: checkout });
  const host = { checkout, commits: history.trim().split("\n") };
  await forAll(publishedPackages(checkout), (each) =>
    check(`${each.manifest.name}: files, manifest, links, imports and types`, () =>
      checkPackage(rehearsal, each, host),
    ),
  );
}

async function checkPackage(
  rehearsal: Rehearsal,
  source: WorkspacePackage,
  host: Host,
): Promise<void> {
  const { tarball, unpacked, files: allFiles } = await download(rehearsal, source.manifest);
  const manifest = JSON.parse(readText(unpacked, "package.json"));
  const bundled: readonly string[] = manifest.bundleDependencies ?? [];
  const isBundled = (file: string) =>
    bundled.some((name) => file.startsWith(`node_modules/${name}/`));
  const files = allFiles.filter((file) => !isBundled(file));
  const isLibrary = "." in manifest.exports;
  const dependencies = Object.keys({
    ...manifest.dependencies,
    ...manifest.optionalDependencies,
    ...manifest.peerDependencies,
  });
  const declared = [manifest.name, ...dependencies];

  const problems = [...fileProblems(files, isLibrary), ...manifestProblems(manifest)];
  for (const file of files) {
    if (file.endsWith(".md")) {
      const links = brokenLinks(readText(unpacked, file), host);
      problems.push(...links.map((link) => `${file}: link "${link}" is broken`));
    }
    if (/^dist\/.*\.([cm]?js|d\.[cm]?ts)$/.test(file)) {
      problems.push(...undeclaredImports(file, readText(unpacked, file), declared));
    }
  }
  assertNone(problems);

  assert.deepEqual(manifest.repository, {
    type: "git",
    url: `git+${testRepository}.git`,
    directory: source.folder,
  });
  assert.deepEqual(manifest.bugs, { url: `${testRepository}/issues` });
  assert.deepEqual(brokenLinks(`[homepage](${manifest.homepage})`, host), []);
  await assertPublint({ unpacked });
  if (isLibrary) {
    const flags = ["--profile=esm-only", "--format=ascii", "--no-definitely-typed"];
    await run([attw, ...flags, tarball], { cwd: unpacked });
  }
}

export async function download(rehearsal: Rehearsal, { name, version }: Manifest): Promise<Packed> {
  const published = (await lookUp(rehearsal, name)).versions[version];
  assert(published !== undefined, `${name}@${version} is not in the registry`);
  const cwd = mkdtempSync(join(rehearsal.projects, "packed-"));
  const tarball = join(cwd, "packed.tgz");
  const response = await fetch(published.dist.tarball, { headers: { connection: "close" } });
  writeFileSync(tarball, await response.bytes());
  const listing = await run(["tar", "-xvzf", tarball], { cwd });
  return {
    tarball,
    unpacked: join(cwd, "package"),
    files: listing.match(/(?<=package\/).+/g) ?? [],
  };
}

/** Runs publint, treating its suggestions and warnings as errors. */
export async function assertPublint({ unpacked }: Pick<Packed, "unpacked">): Promise<void> {
  const { messages, pkg } = await publint({ pkgDir: unpacked, strict: true, pack: false });
  assertNone(
    messages.map((message) => formatMessage(message, pkg, { color: false }) ?? message.code),
  );
}

/**
 * Returns a message for each imported package that isn't in `declared`. Undeclared imports can
 * happen to work inside the workspace, but will fail for users.
 */
export function undeclaredImports(
  file: string,
  text: string,
  declared: readonly string[],
): readonly string[] {
  const isOwn = (specifier: string) => specifier.startsWith(".") || isBuiltin(specifier);
  return parseSource(file, text)
    .imports.filter(
      ({ specifier }) => !isOwn(specifier) && !declared.includes(packageName(specifier)),
    )
    .map(
      ({ specifier, line }) =>
        `${file}:${line} imports "${specifier}", which isn't a declared dependency`,
    );
}

export function fileProblems(files: readonly string[], isLibrary: boolean): readonly string[] {
  const forbidden = files.filter((file) => !allowed.test(file) || unwanted.test(file));
  const expected = isLibrary ? [...required, ...requiredOfLibraries] : required;
  const missing = expected.filter((file) => !files.includes(file));
  return [
    ...forbidden.map((file) => `${file} must not be packed`),
    ...missing.map((file) => `${file} is missing`),
  ];
}

export function manifestProblems(manifest: Manifest): readonly string[] {
  const problems: string[] = [];
  for (const name of installScripts) {
    if (name in (manifest.scripts ?? {})) {
      problems.push(`the "${name}" script would run when the package is installed`);
    }
  }
  // The remaining scripts are only run by contributors, so they're allowed to refer to the
  // workspace.
  const text = JSON.stringify({ ...manifest, scripts: {} });
  for (const part of ["workspace:", "catalog:", "quorate-source"]) {
    if (text.includes(part)) problems.push(`"${part}" only works inside this workspace`);
  }
  if (/"(provenance|registry)":/.test(text)) {
    problems.push(
      "`provenance` and `registry` must be set in the release environment, not in package.json",
    );
  }
  return problems;
}
