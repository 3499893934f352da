// Replaces dist/bin.js by a bundle: a node starts much faster from a few files than from hundreds of modules.
import { readdirSync, readFileSync } from "node:fs";
import { defineConfig, type Plugin } from "rolldown";

/** The licences of the bundled libraries require their texts beside the copies. */
const licences: Plugin = {
  name: "licences",
  generateBundle() {
    const folders = [...this.getModuleIds()].flatMap(
      (id) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id.replaceAll("\\", "/"))?.[0] ?? [],
    );
    const texts = [...new Set(folders)].toSorted().map((folder) => {
      const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name)) ?? "package.json";
      return `## ${folder.split("node_modules/").at(-1)}\n\n${readFileSync(`${folder}/${file}`, "utf8")}`;
    });
    this.emitFile({ type: "asset", fileName: "bin-licences.txt", source: texts.join("\n") });
  },
};

export default defineConfig({
  // The SQLite storage starts the file worker.js beside its own code.
  input: { bin: "src/bin.ts", worker: "../../packages/storage-sqlite/dist/worker.js" },
  platform: "node",
  // Large, and only `quorate tls` loads it.
  external: ["node-forge"],
  transform: { target: "node22" },
  plugins: [licences],
  output: { dir: "dist", chunkFileNames: "bin-[name].js", comments: false },
});
