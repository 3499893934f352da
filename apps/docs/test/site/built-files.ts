// Reads the built site from its folder, as a web server would serve it.
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

const folder = join(import.meta.dirname, "../../dist");

/** The address of the site. The build had the same variable. */
export const home = new URL(
  `${process.env["SITE_URL"] || "http://site.test"}/`.replace(/\/+$/, "/"),
);

/** Returns the path of each file, by the address at which it is served. */
export function builtFiles(): Map<string, string> {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile());
  const paths = files.map((file) => relative(folder, join(file.parentPath, file.name)));
  return new Map(paths.map((path) => [new URL(path.replace(/index\.html$/, ""), home).href, path]));
}

export function readBuilt(path: string): string {
  return readFileSync(join(folder, path), "utf8");
}
