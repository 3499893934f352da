// Replaces dist/bin.js by a bundle. A node starts much faster from a few files than from hundreds
// of modules.

import { readdirSync, readFileSync, rmSync } from "node:fs";
import { findPackageJSON } from "node:module";
import { isAbsolute } from "node:path";
import { fileURLToPath } from "node:url";
import { defineConfig, type Plugin, type RolldownOptions } from "rolldown";

/** The licences of the bundled libraries require their texts beside the copies. */
const licences = (fileName: string): Plugin => ({
  name: "licences",
  generateBundle() {
    const folders = [...this.getModuleIds()].flatMap(
      (id) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id.replaceAll("\\", "/"))?.[0] ?? [],
    );
    const texts = [...new Set(folders)].toSorted().map((folder) => {
      const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name)) ?? "package.json";
      const name = folder.split("node_modules/").at(-1);
      return `## ${name}\n\n${readFileSync(`${folder}/${file}`, "utf8")}`;
    });
    if (texts.length > 0) this.emitFile({ type: "asset", fileName, source: texts.join("\n") });
  },
});

/** These modules may use `import.meta`: the files that they need are also beside the bundle. */
const relocatable = /(counter.src.(bin|definition)\.ts|storage-sqlite.dist.worker-link\.js)$/;

/** The service runs Raft in its main thread, and passes its own version. */
const unused = /(node.dist.worker.(thread|options)|quorate.dist.label)\.js$/;

const files: Plugin = {
  name: "files",
  transform(code, id) {
    if (!code.includes("import.meta") || /node_modules|rolldown/.test(id)) return;
    if (relocatable.test(id) || unused.test(id)) return;
    // An adapter passes `import.meta` to `portable` only for that worker.
    if (!code.replaceAll("meta: import.meta,", "").includes("import.meta")) return;
    this.error(
      `${id} uses import.meta: add the files that it needs to the bundle, ` +
        'and the module to "relocatable"',
    );
  },
};

/**
 * Fails the build if the bundle copies a package of this workspace that package.json does not pin.
 * Changesets releases a package when a dependency leaves its range. So without the exact range, a
 * repair of the copied package would never reach the command.
 */
const pinnedCopies: Plugin = {
  name: "pinned-copies",
  generateBundle() {
    const { name: ownName, dependencies, peerDependencies } = readManifest("package.json");
    const ranges = { ...dependencies, ...peerDependencies };
    const ours = [...this.getModuleIds()].filter(
      (id) => isAbsolute(id) && !id.includes("node_modules"),
    );
    const copied = new Set(ours.map((id) => readManifest(findPackageJSON(id, id) ?? id).name));
    copied.delete(ownName);
    const unpinned = [...copied].filter((name) => ranges[name] !== "workspace:*");
    if (unpinned.length === 0) return;
    this.error(
      `The bundle contains ${unpinned.join(", ")}: ` +
        'list each with the range "workspace:*" in the dependencies of package.json',
    );
  },
};

const readManifest = (path: string) => JSON.parse(readFileSync(path, "utf8"));

const cleanUp: Plugin = {
  name: "clean-up",
  buildStart() {
    for (const name of readdirSync("dist")) if (name.startsWith("bin-")) rmSync(`dist/${name}`);
  },
};

const chunkName = "bin-[name].cjs";

const bundles: readonly RolldownOptions[] = [
  {
    input: { main: "src/main.ts" },
    // This library is large, and only `quorate tls` loads it.
    external: ["node-forge"],
    plugins: [cleanUp],
    // Node loads CommonJS faster, and initializes only the used parts of its built-in modules.
    output: {
      dir: "dist",
      format: "cjs",
      strict: true,
      entryFileNames: chunkName,
      chunkFileNames: chunkName,
      comments: false,
    },
  },
  {
    input: {
      bin: "src/bin.ts",
      worker: fileURLToPath(new URL("worker.js", import.meta.resolve("@quorate/storage-sqlite"))),
    },
    plugins: [
      {
        name: "bundle",
        resolveId: (id) =>
          id === "./main.ts" ? { id: "./bin-main.cjs", external: true } : undefined,
      },
    ],
    output: { dir: "dist", comments: false },
  },
];

export default defineConfig(
  bundles.map<RolldownOptions>((bundle, at) => ({
    ...bundle,
    platform: "node",
    transform: { target: "node22" },
    plugins: [bundle.plugins, files, pinnedCopies, licences(`bin-licences-${at + 1}.txt`)],
  })),
);
