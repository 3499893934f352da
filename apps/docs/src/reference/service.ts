// Asks `quorate-counter` for its commands and its routes.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { repositoryRoot } from "../site/repository.ts";
import type { CommandEntry } from "./commands.ts";
import type { OpenApi } from "./routes.ts";

export interface Service {
  readonly commands: readonly CommandEntry[];
  readonly openApi: OpenApi;
}

let service: Service | undefined;

export function describeService(): Service {
  const program = join(repositoryRoot, "apps/docs/src/reference/print-service.ts");
  const args = ["--conditions=quorate-source", program];
  const options = { encoding: "utf8", maxBuffer: 2 ** 26 } as const;
  // The program prints a value of this type.
  service ??= JSON.parse(execFileSync(process.execPath, args, options)) as Service;
  return service;
}
