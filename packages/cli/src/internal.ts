// What only Quorate's own packages use. It checks no arguments and may change in any release.

export { startService } from "./service/start-service.ts";
export type { RunningService, ServiceOptions } from "./service/start-service.ts";
export type { ServiceDefinition } from "./service/definition.ts";
