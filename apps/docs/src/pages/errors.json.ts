// Lists each error code with its reasons, so that the search can recognize them in pasted text.
import { errorEntries } from "../reference/errors.ts";
import type { KnownErrors } from "../site/pasted-errors.ts";

export function GET(): Response {
  const known: KnownErrors = Object.fromEntries(
    errorEntries().map(({ code, reasons }) => [code, reasons.map(({ reason }) => reason)]),
  );
  return Response.json(known);
}
