// Implements `pnpm stamp-translations`, which marks every translation as up to date with its
// English original.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../workspace.ts";
import { stamped, translationsIn } from "./documents.ts";
import { readRepository } from "./repository.ts";

for (const { path, sourcePath, ...texts } of translationsIn(readRepository(root))) {
  writeFileSync(join(root, path), stamped(texts));
  console.log(`Marked ${path} as up to date with ${sourcePath}`);
}
