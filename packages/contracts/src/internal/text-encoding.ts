// Makes sure that settings arrive as UTF-8. Node.js silently replaces any bytes that it can't
// decode, which would change a path or a secret.

import { invalidOption } from "../adapter-kit/invalid-option.ts";

const decoder = new TextDecoder("utf-8", { fatal: true });

/** `node --env-file` treats a byte order mark as part of the first variable's name. */
const HIDDEN_NAME = /^\uFEFF(?:.*\s)?(QUORATE_\w+)$/s;

/**
 * Decodes a file and drops its byte order mark. Throws `QUORATE_OPTIONS_INVALID` if it isn't UTF-8.
 * The error calls the file `subject`, and blames `option` if there is one.
 */
export function decodeFile(
  bytes: Uint8Array,
  { subject, option }: { readonly subject: string; readonly option?: string },
): string {
  try {
    return decoder.decode(bytes);
  } catch {
    throw invalidOption(`${subject} isn't UTF-8 text`, "save it with the UTF-8 encoding", option);
  }
}

/**
 * Throws `QUORATE_OPTIONS_INVALID` if an env file's encoding has hidden or changed a `QUORATE_*`
 * variable.
 */
export function checkVariableEncoding(env: Readonly<Record<string, string | undefined>>): void {
  const hint = "save the env file as UTF-8 without a byte order mark (BOM)";
  for (const name of Object.keys(env)) {
    const hidden = HIDDEN_NAME.exec(name)?.[1];
    if (hidden !== undefined && env[hidden] === undefined) {
      throw invalidOption(`a byte order mark hides the environment variable ${hidden}`, hint);
    }
    // This is all that's left of a UTF-16 file, whose zero bytes cut every name short.
    if (name.startsWith("\uFFFD\uFFFD")) {
      throw invalidOption("the environment was loaded from a file that isn't UTF-8 text", hint);
    }
    if (name.startsWith("QUORATE_") && env[name]?.includes("\uFFFD") === true) {
      throw invalidOption(`the environment variable ${name} isn't UTF-8 text`, hint);
    }
  }
}
