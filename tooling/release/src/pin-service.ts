// The program behind `pnpm pin-service`: writes the service's version into the deployment files.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { outdatedPins } from "./service-pins.ts";

for (const [path, text] of outdatedPins(root)) writeFileSync(join(root, path), text);
