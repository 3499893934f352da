// The modules that users can import from the published packages.
import { join } from "node:path";
import { publishedPackages, root } from "@quorate/repo/workspace";

type EntryPoint = { readonly entry: string; readonly file: string; readonly builtFile: string };

/** Returns each published entry point, with its source file and its built file. */
export function entryPoints(): readonly EntryPoint[] {
  return publishedPackages().flatMap(({ folder, manifest }) =>
    Object.entries(manifest.exports ?? {}).flatMap(([path, target]) => {
      if (typeof target === "string" || target["default"] === undefined) return [];
      // A preload is for `node --import`. It exports nothing, and must change its host.
      if (path === "./register") return [];
      const entry = join(manifest.name.replace("@quorate/", ""), path);
      const file = join(root, folder, target["quorate-source"] ?? "");
      return [{ entry, file, builtFile: join(root, folder, target["default"]) }];
    }),
  );
}
