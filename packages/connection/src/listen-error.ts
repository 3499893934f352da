// Turns a failure to listen on an address into an error that explains how to fix it.

import { codeOf, QuorateError } from "@quorate/contracts";
import {
  checkArgument,
  formatHostPort,
  type HostPort,
  schema,
} from "@quorate/contracts/adapter-kit";

/**
 * Converts a system error from `listen` into `QUORATE_ADDRESS_IN_USE` or
 * `QUORATE_OPTIONS_INVALID/address`. `option` is the name of the setting that the address came
 * from.
 */
export function listenError(cause: unknown, address: HostPort, option: string): QuorateError {
  checkArgument(schema.text, "option", option);
  const at = `Can't listen on ${formatHostPort(address)} (\`${option}\`)`;
  const code = codeOf(cause);
  if (code === "EADDRINUSE") {
    const message = `${at}: the address is already in use.`;
    const hint =
      "Check whether this node is already running. Stop the process that's using the port, or " +
      `choose a different port in \`${option}\`.`;
    return new QuorateError({
      code: "QUORATE_ADDRESS_IN_USE",
      message,
      hint,
      retryable: true,
      cause,
    });
  }
  const unusable = (problem: string, hint = `Check the \`${option}\` setting.`) =>
    new QuorateError({
      code: "QUORATE_OPTIONS_INVALID",
      reason: "address",
      message: `${at}: ${problem}.`,
      hint,
      cause,
    });
  if (code === "EACCES") return unusable("permission denied", "Use port 1024 or higher.");
  if (code === "ENOTFOUND" || code === "EAI_AGAIN") return unusable("hostname not found");
  if (code !== "EADDRNOTAVAIL") return unusable(code ?? String(cause));
  const hint =
    `Set \`${option}\` to one of this host's addresses, or use 0.0.0.0 or :: to listen on all ` +
    "interfaces.";
  return unusable("the address doesn't belong to this host", hint);
}
