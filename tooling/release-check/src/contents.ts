// Downloads each package from the local registry and checks its files, manifest, links, imports and types.
import assert from "node:assert/strict";
import { mkdtempSync, writeFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { join } from "node:path";
import { publint } from "publint";
import { formatMessage } from "publint/utils";
import { installScripts, type Manifest, publishedPackages } from "../../checks/src/workspace.ts";
import { run } from "../../programs/src/processes.ts";
import { packageName, parseSource } from "../../tidy/src/source.ts";
import { assertNone, check, forAll } from "./checks.ts";
import { brokenLinks } from "./links.ts";
import { lookUp, readText, type Rehearsal, testRepository } from "./rehearsal.ts";

/** `files` are relative to the folder `unpacked`. */
type Packed = {
  readonly tarball: string;
  readonly unpacked: string;
  readonly files: readonly string[];
};

/** The code, and documents with names in capitals. */
const allowed = /^((dist|src|templates)\/.+|[A-Z]+\.md|LICENSE|package\.json)$/;
const unwanted = /\.tsbuildinfo$|\.test\.[cm]?[jt]s$|(^|\/)\.[^/]+$/;
const required = ["README.md", "CHANGELOG.md", "LICENSE", "package.json"];
const requiredOfLibraries = ["dist/index.js", "dist/index.d.ts"];
const attw = join(import.meta.dirname, "../node_modules/.bin/attw");

export async function checkContents(rehearsal: Rehearsal): Promise<void> {
  const { checkout } = rehearsal;
  const host = {
    checkout,
    commits: (await run(["git", "rev-list", "HEAD"], { cwd: checkout })).trim().split("\n"),
  };
  await forAll(publishedPackages(checkout), (each) =>
    check(`${each.manifest.name}: files, manifest, links, imports and types`, async () => {
      const { tarball, unpacked, files } = await download(rehearsal, each.manifest);
      const manifest = JSON.parse(readText(unpacked, "package.json"));
      const isLibrary = "." in manifest.exports;
      const declared = [
        manifest.name,
        ...Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies }),
      ];
      const inFiles = (pattern: RegExp, find: (file: string, text: string) => readonly string[]) =>
        files
          .filter((file) => pattern.test(file))
          .flatMap((file) => find(file, readText(unpacked, file)));
      assertNone([
        ...fileProblems(files, isLibrary),
        ...manifestProblems(manifest),
        ...inFiles(/\.md$/, (file, text) =>
          brokenLinks(text, host).map((link) => `${file}: ${link} does not resolve`),
        ),
        ...inFiles(/^dist\/.*\.([cm]?js|d\.[cm]?ts)$/, (file, text) =>
          undeclaredImports(file, text, declared),
        ),
      ]);
      assert.deepEqual(manifest.repository, {
        type: "git",
        url: `git+${testRepository}.git`,
        directory: each.folder,
      });
      assert.deepEqual(manifest.bugs, { url: `${testRepository}/issues` });
      assert.deepEqual(brokenLinks(`[homepage](${manifest.homepage})`, host), []);
      await assertPublint({ unpacked });
      if (isLibrary)
        await run(
          [attw, "--profile=esm-only", "--format=ascii", "--no-definitely-typed", tarball],
          { cwd: unpacked },
        );
    }),
  );
}

export async function download(rehearsal: Rehearsal, { name, version }: Manifest): Promise<Packed> {
  const published = (await lookUp(rehearsal, name)).versions[version];
  assert(published !== undefined, `${name}@${version} is not in the registry`);
  const cwd = mkdtempSync(join(rehearsal.projects, "packed-"));
  const tarball = join(cwd, "packed.tgz");
  writeFileSync(
    tarball,
    await (await fetch(published.dist.tarball, { headers: { connection: "close" } })).bytes(),
  );
  const listing = await run(["tar", "-xvzf", tarball], { cwd });
  return {
    tarball,
    unpacked: join(cwd, "package"),
    files: listing.match(/(?<=package\/).+/g) ?? [],
  };
}

/** Suggestions and warnings of publint count as errors. */
export async function assertPublint({ unpacked }: Pick<Packed, "unpacked">): Promise<void> {
  const { messages, pkg } = await publint({ pkgDir: unpacked, strict: true, pack: false });
  assertNone(
    messages.map((message) => formatMessage(message, pkg, { color: false }) ?? message.code),
  );
}

/** A test inside the workspace would not notice these imports. */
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
        `${file}:${line} imports ${specifier}, which is not among the dependencies`,
    );
}

export function fileProblems(files: readonly string[], isLibrary: boolean): readonly string[] {
  return [
    ...files
      .filter((file) => !allowed.test(file) || unwanted.test(file))
      .map((file) => `${file} must not be packed`),
    ...[...required, ...(isLibrary ? requiredOfLibraries : [])]
      .filter((file) => !files.includes(file))
      .map((file) => `${file} is missing`),
  ];
}

export function manifestProblems(manifest: Manifest): readonly string[] {
  // Scripts that do not run at install concern only contributors.
  const text = JSON.stringify({ ...manifest, scripts: {} });
  return [
    ...installScripts
      .filter((name) => name in (manifest.scripts ?? {}))
      .map((name) => `the script "${name}" would run at install`),
    ...["workspace:", "catalog:", "quorate-source"]
      .filter((part) => text.includes(part))
      .map((part) => `"${part}" means nothing outside of this workspace`),
    ...(/"(provenance|registry)":/.test(text)
      ? ["provenance and registry belong in the environment of the release"]
      : []),
  ];
}
