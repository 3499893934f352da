// Creates the archive for a location, using the application's adapter table for the URL schemes
// that it registers. Nodes and offline commands share this, so whatever a node can write to can
// also be restored from.

import { type Archive, isQuorateError, messageOf, QuorateError } from "@quorate/contracts";
import { check, invalidOption, schema } from "@quorate/contracts/adapter-kit";
import { checkPath } from "@quorate/contracts/internal";
import type { Adapters } from "./adapters.ts";

/** An entry of the adapter table, bound to the URL that selected it. */
export type SelectedArchive = {
  readonly scheme: string;
  /** Rejects with `QUORATE_CONFIG_INVALID` if the factory throws or doesn't return an archive. */
  readonly create: () => Promise<Archive>;
};

const BUILT_IN_SCHEMES = ["s3", "file"];

/**
 * Looks up a location's URL scheme in the adapter table. Returns undefined if a built-in adapter
 * should handle the location, and throws `QUORATE_OPTIONS_INVALID` if no adapter supports the
 * scheme.
 *
 * URLs may contain secrets, so they're never included in errors.
 */
export function selectArchive(
  location: unknown,
  { archives = {} }: Adapters,
): SelectedArchive | undefined {
  if (typeof location !== "string") return undefined;
  const scheme = /^([^:/]{2,}):\/\//.exec(location)?.[1];
  if (scheme === undefined) return undefined;
  const factory = Object.hasOwn(archives, scheme) ? archives[scheme] : undefined;
  if (factory !== undefined) {
    checkPath("archive", location);
    return { scheme, create: () => createArchive(scheme, () => factory({ url: location })) };
  }
  if (BUILT_IN_SCHEMES.includes(scheme)) return undefined;
  throw unknownScheme(Object.keys(archives));
}

async function createArchive(
  scheme: string,
  callFactory: () => Archive | Promise<Archive>,
): Promise<Archive> {
  try {
    const archive = await callFactory();
    const hint = "Fix this entry in the `adapters` option passed to `runCli`.";
    const result = { name: "result", value: archive, hint };
    check(schema.port("an archive", "put", "get", "list", "delete"), result);
    check(schema.object({ name: schema.text }), result);
    return archive;
  } catch (cause) {
    throw new QuorateError<string>({
      code: "QUORATE_CONFIG_INVALID",
      message: `archive "${scheme}": ${messageOf(cause)}`,
      hint: isQuorateError(cause) ? cause.hint : "Fix the archive's URL.",
      cause,
    });
  }
}

function unknownScheme(registered: readonly string[]): QuorateError {
  const schemes = new Set([...BUILT_IN_SCHEMES, ...registered]);
  const prefixes = [...schemes].map((scheme) => `${scheme}://`);
  const message = `the \`archive\` URL must start with ${prefixes.join(" or ")}`;
  const hint =
    "For an S3-compatible server, use s3://BUCKET/PREFIX?endpoint=https://HOST. For your own " +
    "archive adapter, run this command from a program that passes it to `runCli` in " +
    "`adapters.archives`.";
  return invalidOption(message, hint, "archive");
}
