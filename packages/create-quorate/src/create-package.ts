// Writes a new package: the files of a template, and a package.json that lists the packages which
// these files import.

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
const PACKAGE_NAME = /^(@[a-z\d][a-z\d._-]*\/)?[a-z\d][a-z\d._-]*$/;
const MAX_NAME_LENGTH = 214;
/**
 * The templates store these files under other names. Otherwise npm and the compiler would apply
 * them to create-quorate itself.
 */
const renamedFiles: Readonly<Record<string, string>> = {
  dockerignore: ".dockerignore",
  gitignore: ".gitignore",
  "workflow.yml": ".github/workflows/ci.yml",
  "tsconfig.template.json": "tsconfig.json",
};

/**
 * Writes the package. Throws `QUORATE_OPTIONS_INVALID` for an unknown template, an invalid name or
 * a folder that is not empty, and writes nothing in these cases.
 */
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
  if (!PACKAGE_NAME.test(name) || name.length > MAX_NAME_LENGTH) {
    const hint = `Set --name to at most ${MAX_NAME_LENGTH} lowercase letters, digits and hyphens.`;
    refuse(`"${name}" is not a valid package name.`, hint);
  }
  if (existsSync(folder) && !isEmptyFolder(folder)) {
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

/** Returns true for a folder that contains nothing, or only a Git repository. */
function isEmptyFolder(path: string): boolean {
  return statSync(path).isDirectory() && readdirSync(path).every((file) => file === ".git");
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
    // An adapter has peer dependencies, so that it uses the contracts that the application has
    // installed.
    [isApp ? "dependencies" : "peerDependencies"]: rangesOf(inSources),
    devDependencies: rangesOf([...forDevelopment, "@types/node", "typescript"]),
  };
}

/** Returns the names of the packages that the files import, without the modules of Node. */
function importsOf(files: readonly File[]): readonly string[] {
  return files.flatMap(
    ({ text }) => text.match(/(?<=from ")(@quorate\/[\w-]+|\w+(?=["/]))/g) ?? [],
  );
}

/**
 * Returns the version range of each package. The ranges come from the package.json of
 * create-quorate, because the templates are tested with these versions.
 */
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
