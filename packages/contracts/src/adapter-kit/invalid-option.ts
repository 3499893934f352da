// Reports problems with options that a schema can't express, such as two options that conflict.

import { QuorateError } from "../errors.ts";

/**
 * Creates a `QUORATE_OPTIONS_INVALID` error.
 *
 * @param message What's wrong, including the option's name.
 * @param hint How to fix it.
 * @param option The option's name, which callers can read from `details.option`.
 */
export function invalidOption(message: string, hint: string, option?: string): QuorateError {
  const details = option === undefined ? {} : { option };
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint, details });
}
