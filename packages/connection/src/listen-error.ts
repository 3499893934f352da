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
  const at = `Cannot listen on ${formatHostPort(address)} (${option})`;
  const code = codeOf(cause);
  if (code === "EADDRINUSE") {
    const message = `${at}: another process does.`;
    const hint =
      `Stop the other process, or choose another port in ${option}. ` +
      "Is this node running twice?";
    return new QuorateError({
      code: "QUORATE_ADDRESS_IN_USE",
      message,
      hint,
      retryable: true,
      cause,
    });
  }
  const unusable = (problem: string, hint = `Check ${option}.`) =>
    new QuorateError({
      code: "QUORATE_OPTIONS_INVALID",
      reason: "address",
      message: `${at}: ${problem}.`,
      hint,
      cause,
    });
  if (code === "EACCES") return unusable("not permitted", "Choose a port of 1024 or above.");
  if (code === "ENOTFOUND" || code === "EAI_AGAIN") return unusable("the name was not found");
  if (code !== "EADDRNOTAVAIL") return unusable(code ?? String(cause));
  const hint = `Set ${option} to an address of this machine, or to 0.0.0.0 or :: for all of them.`;
  return unusable("this machine does not have that address", hint);
}
