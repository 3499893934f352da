// Bundles a package's JavaScript into one file per entry point, plus shared chunks. Node.js takes
// about a millisecond to load even a tiny ES module, so publishing each source file separately
// would make startup several times slower.
import { globSync, readFileSync, rmSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { build, type Plugin } from "rolldown";
import { parseSource } from "./tidy/source.ts";
import type { Manifest } from "./workspace.ts";

/**
 * Replaces the JavaScript in the package's `dist` directory.
 *
 * @param loadedByPath Source files that nothing imports, such as a worker thread's entry point.
 */
export async function bundlePackage(
  folder: string,
  loadedByPath: readonly string[] = [],
): Promise<void> {
  const inFolder = (file: string): string => resolve(folder, file);
  const manifest: Manifest = JSON.parse(readFileSync(inFolder("package.json"), "utf8"));
  const sources = globSync("src/**/*.ts", { cwd: folder }).map(inFolder);
  const fixedInPlace = sources.filter(usesImportMeta);
  const entries = [...publishedSources(manifest), ...loadedByPath].map(inFolder);

  for (const file of globSync("dist/**/*.{js,js.map}", { cwd: folder })) rmSync(inFolder(file));
  const sourceRoot = inFolder("src");
  const outputName = (file: string): string => file.slice(sourceRoot.length + 1, -".ts".length);
  await build({
    cwd: folder,
    input: Object.fromEntries(
      [...entries, ...fixedInPlace].map((file) => [outputName(file), file]),
    ),
    // Don't bundle dependencies, except for the runtime helpers that `using` declarations compile
    // to.
    external: /^(?!@oxc-project\/runtime)[\w@][^\\]*$/,
    plugins: [keepSeparate(fixedInPlace)],
    platform: "neutral",
    preserveEntrySignatures: "strict",
    // Compile `using` away. Node.js 22 can't parse it, so it would report a syntax error instead of
    // reaching the version check.
    transform: { target: "es2025" },
    output: {
      dir: "dist",
      // A chunk contains many modules, but by default it's named after just one of them. We use a
      // neutral name so that stack traces don't appear to point to the wrong module.
      chunkFileNames: "chunk-[hash].js",
      minifyInternalExports: false,
      // Keep annotation comments, because an application's bundler needs them for tree shaking and
      // to skip optional imports.
      comments: { annotation: true, jsdoc: false, legal: false },
      sourcemap: true,
      // The maps point to the `src` directory, which is published too.
      sourcemapExcludeSources: true,
    },
  });
}

/** Returns the source files of the package's published entry points and executables. */
function publishedSources({ exports = {}, bin = {} }: Manifest): readonly string[] {
  const exported = Object.values(exports).flatMap((target) =>
    typeof target === "string" ? [] : (target["default"] ?? []),
  );
  const outputs = [...exported, ...Object.values(bin)];
  return outputs.map((file) => file.replace(/^\.\/dist\/(.+)\.js$/, "src/$1.ts"));
}

/**
 * Returns true if a module uses `import.meta`. Such a module can't be merged into a chunk, because
 * it depends on its own file path. It uses that path either to locate a worker's script, or to tell
 * a worker which file to import (see `portable`).
 */
function usesImportMeta(file: string): boolean {
  const text = readFileSync(file, "utf8");
  return text.includes("import.meta") && parseSource(file, text).module.importMetas.length > 0;
}

/** Makes other modules import these files by path, so that they're never moved into a chunk. */
function keepSeparate(files: readonly string[]): Plugin {
  return {
    name: "keep-separate",
    resolveId(specifier, importer) {
      if (importer === undefined) return undefined;
      const file = resolve(dirname(importer), specifier);
      if (!files.includes(file)) return undefined;
      return { id: file.replace(/\.ts$/, ".js"), external: "relative" };
    },
  };
}

if (import.meta.main) await bundlePackage(process.cwd(), process.argv.slice(2));
