// Loads one of the user's functions in a child process.

import type { SetupExport } from "./protocol.ts";

/**
 * Imports the module and returns the named export. Throws if the export is missing or isn't a
 * function.
 */
export async function importFunction(
  origin: SetupExport,
): Promise<(...args: unknown[]) => unknown> {
  const { module, exportName } = origin;
  const found = (await import(module))[exportName];
  if (typeof found === "function") return found;
  throw new Error(
    `"${module}" doesn't export a function named "${exportName}". Define the function in that ` +
      "module, export it under its own name, and pass the same function to the suite.",
  );
}
