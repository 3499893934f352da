// Implements `pnpm pin-service`, which updates the deployment files to the counter service's
// current version.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { outdatedPins } from "./service-pins.ts";

for (const [path, text] of outdatedPins(root)) writeFileSync(join(root, path), text);
