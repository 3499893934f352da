// Prints `name@version` for every copy of a Quorate package that this project depends on, directly
// or transitively.
import { createRequire } from "node:module";
import { resolve } from "node:path";

// Iterating over a Set also visits items added along the way, so this walks the whole dependency
// graph.
const manifests = new Set([resolve("package.json")]);
for (const path of manifests) {
  const require = createRequire(path);
  const { name, version, dependencies = {} } = require(path);
  if (name.includes("quorate")) console.log(`${name}@${version}`);
  for (const other of Object.keys(dependencies)) {
    if (other.includes("quorate")) manifests.add(require.resolve(`${other}/package.json`));
  }
}
