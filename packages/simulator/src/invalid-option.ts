// The error for an option, a scenario or a link that cannot be simulated.

import { QuorateError } from "@quorate/contracts";

export function invalidOption(message: string, cause?: unknown): QuorateError {
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, cause });
}
