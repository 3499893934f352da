// Finds a function of the user's setup in a child process.

import type { SetupExport } from "./protocol.ts";

/** Imports the module, and returns its function. Throws if the module has no such function. */
export async function importFunction(
  origin: SetupExport,
): Promise<(...args: unknown[]) => unknown> {
  const { module, exportName } = origin;
  const found = (await import(module))[exportName];
  if (typeof found === "function") return found;
  throw new Error(
    `${module} exports no function "${exportName}". Define the function there, export it ` +
      "under its own name, and pass that same function in the setup.",
  );
}
