// Prints `name@version` for every copy of a Quorate package that this project loads, directly or
// through other packages.
import { createRequire } from "node:module";
import { resolve } from "node:path";

// The loop also visits the paths that it adds.
const manifests = new Set([resolve("package.json")]);
for (const path of manifests) {
  const require = createRequire(path);
  const { name, version, dependencies = {} } = require(path);
  if (name.includes("quorate")) console.log(`${name}@${version}`);
  for (const other of Object.keys(dependencies)) {
    if (other.includes("quorate")) manifests.add(require.resolve(`${other}/package.json`));
  }
}
