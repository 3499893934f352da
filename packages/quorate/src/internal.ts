// The individual steps of `start`, exported for `openDatabase` and the service. They don't validate
// their arguments.

export { DEFAULT_DATA, defaultStores, IN_MEMORY } from "./adapters.ts";
export { archiveAt, isUrl, parseLocation } from "./archive.ts";
export { type ArchiveKeyOptions, readArchiveKey, requireArchiveKey } from "./archive-key.ts";
export { checkCombinations, checkOptions } from "./check-options.ts";
export { parseOption, withEnvironment } from "./environment.ts";
export { launch } from "./launch.ts";
export { splitList, startOptions } from "./options.ts";
