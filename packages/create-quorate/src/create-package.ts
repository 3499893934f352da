// Writes a new package: the files of a template, and a manifest with the packages that these files import.

import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { QuorateError } from "@quorate/contracts";

/** The description of each template, by its folder in `templates`. */
export const templates: Readonly<Record<string, string>> = {
  app: "A service whose state is replicated with Quorate.",
  storage: "A log storage and a snapshot store for Quorate.",
  transport: "A transport for Quorate.",
  codec: "A codec for Quorate.",
};

export type NewPackage = {
  readonly folder: string;
  readonly template: string;
  readonly name?: string | undefined;
};

type File = { readonly path: string; readonly text: string };

const ownFolder = join(import.meta.dirname, "..");
/** Templates store these files under other names, so that npm and the compiler do not apply them to this package. */
const renamedFiles: Readonly<Record<string, string>> = {
  dockerignore: ".dockerignore",
  gitignore: ".gitignore",
  "workflow.yml": ".github/workflows/ci.yml",
  "tsconfig.template.json": "tsconfig.json",
};

/** Throws `QUORATE_OPTIONS_INVALID`, before it writes anything, for an unknown template, an invalid name or a folder in use. */
export function createPackage({
  folder,
  template,
  name = basename(resolve(folder)),
}: NewPackage): void {
  if (!Object.hasOwn(templates, template)) {
    refuse(
      `There is no template "${template}".`,
      `Choose one of ${Object.keys(templates).join(", ")}.`,
    );
  }
  if (!/^(@[a-z\d][a-z\d._-]*\/)?[a-z\d][a-z\d._-]*$/.test(name) || name.length > 214) {
    const hint = "Set --name to at most 214 lowercase letters, digits and hyphens.";
    refuse(`"${name}" is not a valid package name.`, hint);
  }
  if (
    existsSync(folder) &&
    (!statSync(folder).isDirectory() || readdirSync(folder).some((file) => file !== ".git"))
  ) {
    refuse(`${folder} exists and is not an empty folder.`, "Choose another folder.");
  }
  const files = [...filesOf("common"), ...filesOf(template)];
  const manifest = JSON.stringify({ name, ...manifestOf(template, files) }, undefined, 2);
  for (const { path, text } of [...files, { path: "package.json", text: `${manifest}\n` }]) {
    const target = join(folder, renamedFiles[path] ?? path);
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, text.replaceAll("PACKAGE_NAME", name));
  }
}

function filesOf(template: string): readonly File[] {
  const folder = join(ownFolder, "templates", template);
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => statSync(join(folder, path)).isFile())
    .map((path) => ({ path, text: readFileSync(join(folder, path), "utf8") }));
}

function manifestOf(template: string, files: readonly File[]): object {
  const isApp = template === "app";
  const inSources = importsOf(files.filter(({ path }) => path.startsWith("src")));
  const inTests = importsOf(files.filter(({ path }) => path.startsWith("test")));
  const forDevelopment = isApp ? inTests.filter((name) => !inSources.includes(name)) : inTests;
  return {
    version: "0.1.0",
    description: templates[template],
    keywords: ["quorate", `quorate-${template}`, "raft"],
    type: "module",
    exports: "./dist/src/index.js",
    files: ["dist/src"],
    engines: { node: ">=22.12" },
    publishConfig: { access: "public" },
    scripts: {
      build: "tsc",
      test: 'tsc && node --test "dist/test/*.js"',
      ...(isApp ? { start: "node dist/src/main.js" } : {}),
      prepublishOnly: "npm test",
    },
    // An adapter uses the contracts that the application has installed.
    [isApp ? "dependencies" : "peerDependencies"]: rangesOf(inSources),
    devDependencies: rangesOf([...forDevelopment, "@types/node", "typescript"]),
  };
}

function importsOf(files: readonly File[]): readonly string[] {
  return files.flatMap(
    ({ text }) => text.match(/(?<=from ")(@quorate\/[\w-]+|\w+(?=["/]))/g) ?? [],
  );
}

/** Returns the versions with which the templates were tested: those in the manifest of this package. */
function rangesOf(names: readonly string[]): object {
  const { dependencies, devDependencies } = JSON.parse(
    readFileSync(join(ownFolder, "package.json"), "utf8"),
  );
  return Object.fromEntries(
    names.toSorted().map((name) => [name, dependencies[name] ?? devDependencies[name]]),
  );
}

export function refuse(message: string, hint: string): never {
  throw new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
}
