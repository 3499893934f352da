// Fetches `quorate-counter`'s commands and HTTP routes by running print-service.ts.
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
  // The cast is safe because print-service.ts always prints a `Service`.
  service ??= JSON.parse(execFileSync(process.execPath, args, options)) as Service;
  return service;
}
