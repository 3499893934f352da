// Loads the `openDatabase` options that can't be set through environment variables, such as
// `setup`.

import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { messageOf } from "@quorate/contracts";
import { checkPath } from "@quorate/contracts/internal";
import type { DatabaseOptions } from "@quorate/sqlite";
import { rejection } from "../failures.ts";

export async function loadOptions(): Promise<DatabaseOptions> {
  const path = process.env["QUORATE_OPTIONS_FILE"];
  if (!path) return {};
  checkPath("QUORATE_OPTIONS_FILE", path);
  const invalid = (reason: string, hint: string) => {
    const message = `can't use QUORATE_OPTIONS_FILE module "${path}": ${reason}`;
    return rejection("QUORATE_OPTIONS_INVALID", message, hint);
  };
  const hint = "point it at a module whose default export is an object of `openDatabase` options";
  const { default: options } = await import(pathToFileURL(resolve(path)).href).catch(
    (error: unknown) => Promise.reject(invalid(messageOf(error), hint)),
  );
  if (typeof options !== "object" || options === null) {
    throw invalid("its default export is not an object", hint);
  }
  // Guests have to be able to find the data directory without running this module.
  if (options.data !== undefined) {
    throw invalid("it sets the `data` option", "set QUORATE_DATA instead");
  }
  return options;
}
