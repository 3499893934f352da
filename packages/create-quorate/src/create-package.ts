// Scaffolds a new package by copying a template and generating a package.json from its imports.

import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { QuorateError } from "@quorate/contracts";

type Template = {
  readonly description: string;
  readonly isApp?: boolean;
  /**
   * A template to inherit files from. This template's own files override any with the same name.
   */
  readonly basedOn?: string;
  /** Extra dependencies that the template's source files don't import. */
  readonly alsoNeeds?: readonly string[];
  /** The supported Node.js versions. Defaults to `>=26`. */
  readonly node?: string;
  /** Extra flags for `node --test`. */
  readonly testFlags?: readonly string[];
};

/** The available templates, keyed by their directory name under `templates`. */
export const templates: Readonly<Record<string, Template>> = {
  app: {
    description: "A replicated service built with Quorate.",
    isApp: true,
    alsoNeeds: ["@quorate/cli"],
  },
  sqlite: {
    description: "A service built with Drizzle and Quorate's replicated SQLite.",
    isApp: true,
    basedOn: "app",
    // Drizzle imports @libsql/client even when it's given a different client.
    alsoNeeds: ["@libsql/client", "@quorate/cli"],
    node: ">=26.1",
  },
  storage: { description: "A log and snapshot storage adapter for Quorate." },
  transport: {
    description: "A transport adapter for Quorate.",
    // Without this flag, the test run would hang after a test detects a leaked socket or timer.
    testFlags: ["--test-force-exit"],
  },
  codec: { description: "A message codec for Quorate." },
  archive: { description: "A backup archive adapter for Quorate." },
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
const NODE_RANGE = ">=26";
/**
 * Files that the templates store under a different name, so that npm and TypeScript don't apply
 * them to create-quorate itself.
 */
const renamedFiles: Readonly<Record<string, string>> = {
  dockerignore: ".dockerignore",
  gitignore: ".gitignore",
  "workflow.yml": ".github/workflows/ci.yml",
  "tsconfig.template.json": "tsconfig.json",
};

/**
 * Creates the package. Throws `QUORATE_OPTIONS_INVALID` without writing anything if the template is
 * unknown, the name is invalid or the directory isn't empty.
 */
export function createPackage({
  folder,
  template,
  name = basename(resolve(folder)),
}: NewPackage): void {
  const chosen = Object.hasOwn(templates, template) ? templates[template] : undefined;
  if (chosen === undefined) {
    reject(
      `Unknown template "${template}".`,
      `Choose one of ${Object.keys(templates).join(", ")}.`,
    );
  }
  if (!PACKAGE_NAME.test(name) || name.length > MAX_NAME_LENGTH) {
    const hint =
      `Use \`--name\` to choose a name with at most ${MAX_NAME_LENGTH} lowercase letters, ` +
      "digits and hyphens.";
    reject(`"${name}" is not a valid package name.`, hint);
  }
  if (existsSync(folder) && !isEmptyFolder(folder)) {
    reject(
      `"${folder}" already exists and isn't an empty directory.`,
      "Choose a different directory.",
    );
  }
  const { basedOn } = chosen;
  const layers = basedOn === undefined ? ["common", template] : ["common", basedOn, template];
  const byPath = new Map(
    layers.flatMap((layer) => filesOf(layer)).map((file) => [file.path, file]),
  );
  const files = [...byPath.values()];
  const manifest = JSON.stringify({ name, ...manifestOf(template, chosen, files) }, undefined, 2);
  for (const { path, text } of [...files, { path: "package.json", text: `${manifest}\n` }]) {
    const target = join(folder, renamedFiles[path] ?? path);
    writeDurably(target, text.replaceAll("PACKAGE_NAME", name));
  }
}

/** Writes a file and any missing directories, and flushes them all to disk. */
function writeDurably(path: string, text: string): void {
  const directory = dirname(resolve(path));
  const firstMade = mkdirSync(directory, { recursive: true });
  writeFileSync(path, text, { flush: true });
  syncDirectory(directory);
  if (firstMade === undefined) return;
  for (let made = directory; made.length >= firstMade.length; made = dirname(made)) {
    syncDirectory(dirname(made));
  }
}

/** Fsyncs a directory so that its new files survive a power failure, if the system allows that. */
function syncDirectory(path: string): void {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, "r");
    fsyncSync(descriptor);
  } catch (error) {
    if (!["EACCES", "EINVAL", "EPERM", "EROFS"].includes(Object(error).code)) throw error;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

/** Returns true if `path` is a directory that's empty or only contains `.git`. */
function isEmptyFolder(path: string): boolean {
  return statSync(path).isDirectory() && readdirSync(path).every((file) => file === ".git");
}

function filesOf(template: string): readonly File[] {
  const folder = join(ownFolder, "templates", template);
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => statSync(join(folder, path)).isFile())
    .map((path) => ({ path, text: readFileSync(join(folder, path), "utf8") }));
}

function manifestOf(folder: string, template: Template, files: readonly File[]): object {
  const { description, isApp = false, alsoNeeds = [], node = NODE_RANGE } = template;
  const { testFlags = [] } = template;
  const sources = files.filter(({ path }) => path.startsWith("src"));
  const inSources = [...importsOf(sources), ...alsoNeeds];
  const inTests = importsOf(files.filter(({ path }) => path.startsWith("test")));
  const forDevelopment = isApp ? inTests.filter((name) => !inSources.includes(name)) : inTests;
  const publishingFields = {
    keywords: ["quorate", `quorate-${folder}`, "raft"],
    exports: "./dist/src/index.js",
    files: ["dist/src"],
    publishConfig: { access: "public" },
  };
  return {
    version: "0.1.0",
    description,
    type: "module",
    ...(isApp ? { private: true } : publishingFields),
    engines: { node },
    scripts: {
      build: "tsc",
      test: ["tsc && node --test", ...testFlags, '"dist/test/*.js"'].join(" "),
      ...(isApp ? { start: "node dist/src/main.js" } : { prepublishOnly: "npm test" }),
    },
    // Adapters use peer dependencies so that they share the application's copy of the contracts
    // package.
    [isApp ? "dependencies" : "peerDependencies"]: rangesOf(inSources),
    devDependencies: rangesOf([...forDevelopment, "@types/node", "typescript"]),
  };
}

/** Returns the names of the packages that the files import, excluding Node.js built-ins. */
function importsOf(files: readonly File[]): readonly string[] {
  return files.flatMap(({ text }) => text.match(/(?<=from ")(@[\w-]+\/)?[\w-]+(?=["/])/g) ?? []);
}

/**
 * Looks up each package's version range in create-quorate's own package.json, because those are the
 * versions that the templates are tested with.
 */
function rangesOf(names: readonly string[]): object {
  const { dependencies, devDependencies } = JSON.parse(
    readFileSync(join(ownFolder, "package.json"), "utf8"),
  );
  return Object.fromEntries(
    names.toSorted().map((name) => [name, dependencies[name] ?? devDependencies[name]]),
  );
}

export function reject(message: string, hint: string): never {
  throw new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
}
