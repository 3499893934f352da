// The program behind `pnpm stamp-translations`: marks every translation as up to date with its English source.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../checks/src/workspace.ts";
import { readRepository } from "./read-repository.ts";
import { stamped, translationsIn } from "./rules/translations.ts";

const { paths, text } = readRepository(root);
for (const { path, source } of translationsIn(paths)) {
  writeFileSync(join(root, path), stamped({ translation: text(path), source: text(source) }));
  console.log(`${path} is marked as up to date with ${source}`);
}
