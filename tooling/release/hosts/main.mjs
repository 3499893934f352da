// The entry point of the bundles. CommonJS has no top-level await.
import { mkdtempSync } from "node:fs";
import { tryQuorate } from "./trial.mjs";

void tryQuorate(mkdtempSync("data-")).then(console.log);
