// What every node of this service runs: its state and its HTTP routes.

import { createRequire } from "node:module";
import type { ServiceDefinition } from "@quorate/cli/service";
import type { RejectionsOf } from "@quorate/state";
import { describeRejection, type ServiceState, serviceState } from "./state/service-state.ts";

// Read at run time, because a copy in the source would be outdated after the next release.
const manifest: { readonly version: string } = createRequire(import.meta.url)("../package.json");

export const definition: ServiceDefinition<ServiceState> = {
  state: serviceState,
  version: manifest.version,
  // Only a node needs the routes. The other commands start faster without them.
  routes: async () => (await import("./routes/service-routes.ts")).serviceRoutes,
  // The code and the facts come from a rejection of this state.
  describeRejection: (code, details) =>
    describeRejection({ code, details } as RejectionsOf<ServiceState>),
};
