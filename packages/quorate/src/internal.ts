// The steps of `start`, for `openDatabase` and for the service. They trust their arguments.

export { DEFAULT_DATA, defaultStores, IN_MEMORY } from "./adapters.ts";
export { checkOptions, startOptionNames } from "./check-options.ts";
export { withEnvironment } from "./environment.ts";
export { launch } from "./launch.ts";
