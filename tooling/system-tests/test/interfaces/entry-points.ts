// The modules that users can import from the published packages.
import { join } from "node:path";
import { publishedPackages, root } from "@quorate/repo/workspace";

/** Returns each entry point with its built file. Those without one aren't published. */
export function entryPoints(): readonly { readonly entry: string; readonly file: string }[] {
  return publishedPackages().flatMap(({ folder, manifest }) =>
    Object.entries(manifest.exports ?? {}).flatMap(([path, target]) => {
      if (typeof target === "string" || target["default"] === undefined) return [];
      // A preload is for `node --import`. It exports nothing, and must change its host.
      if (path === "./register") return [];
      const entry = join(manifest.name.replace("@quorate/", ""), path);
      return [{ entry, file: join(root, folder, target["default"]) }];
    }),
  );
}
