// Entry point for the server-side bundles. It avoids top-level await so that it can also be bundled
// as CommonJS.
import { mkdtempSync } from "node:fs";
import { tryQuorate } from "./trial.mjs";

void tryQuorate(mkdtempSync("data-")).then(console.log);
