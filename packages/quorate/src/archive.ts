// Creates an archive adapter from a location, which can be `s3://bucket/prefix`,
// `file:///directory` or a directory path. URLs may contain secrets, so they're never included in
// error messages.

import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { directoryArchive } from "@quorate/archive-directory";
import { type Archive, codeOf, messageOf, type QuorateError } from "@quorate/contracts";
import { invalidOption } from "@quorate/contracts/adapter-kit";
import { checkPath } from "@quorate/contracts/internal";
import type { AdapterModule } from "@quorate/node";

type Location =
  | { readonly type: "directory"; readonly path: string }
  | { readonly type: "s3"; readonly url: string };

type S3Package = { readonly s3Archive: (url: string) => Archive };

const FORMS = "use s3://BUCKET/PREFIX, file:///DIRECTORY or a directory path";

/**
 * Creates the adapter for a location without contacting the archive. Rejects with
 * `QUORATE_OPTIONS_INVALID` if the location is invalid or the S3 package can't be loaded.
 */
export async function archiveAt(text: string): Promise<Archive> {
  const location = parseLocation(text);
  if (location.type === "s3") {
    const { s3Archive } = await importPeer("@quorate/archive-s3");
    return s3Archive(location.url);
  }
  return directoryArchive(location.path);
}

/**
 * Describes an archive well enough to validate the options, without having to load its adapter
 * module.
 */
export function describeArchive(
  archive: string | Archive | AdapterModule,
): Pick<Archive, "name" | "whyNoWitness"> {
  if (typeof archive !== "string") return "name" in archive ? archive : { name: archive.export };
  const location = parseLocation(archive);
  return location.type === "directory" ? directoryArchive(location.path) : { name: location.url };
}

/**
 * Returns true if a location looks like it's meant to be a URL. A single letter before the colon is
 * treated as a Windows drive rather than a scheme.
 */
export function isUrl(text: string): boolean {
  return /^[a-z][a-z\d+]+:|.{2}:\/\//i.test(text);
}

/**
 * Parses an archive location, throwing `QUORATE_OPTIONS_INVALID` if it's invalid. A mistyped URL
 * must never be treated as a local directory, because the archive would appear healthy but would be
 * lost along with the host.
 */
export function parseLocation(text: string): Location {
  if (text.trim() === "") throw invalid("the `archive` option is empty", FORMS);
  if (text === ":memory:" || text.startsWith("~")) {
    throw invalid(`the \`archive\` option is "${text}", which isn't a valid directory path`, FORMS);
  }
  checkPath("archive", text);
  if (!isUrl(text)) return { type: "directory", path: resolve(text) };
  if (text.startsWith("file://")) return { type: "directory", path: pathOf(text) };
  if (!text.startsWith("s3://")) {
    const hint = `${FORMS}. For an S3-compatible server, append ?endpoint=https://HOST`;
    throw invalid("the `archive` URL must start with s3:// or file://", hint);
  }
  // Look for credentials with a regular expression, because a URL parser would miss a secret key
  // that contains slashes.
  if (/^s3:\/\/([^/]*|.*:.*)@/.test(text)) {
    const hint =
      "remove the credentials from the URL, and set AWS_ACCESS_KEY_ID and " +
      "AWS_SECRET_ACCESS_KEY instead";
    throw invalid(
      "the `archive` URL contains credentials, which would be visible in logs and `ps` output",
      hint,
    );
  }
  return { type: "s3", url: text };
}

function pathOf(url: string): string {
  try {
    return resolve(fileURLToPath(url));
  } catch {
    throw invalid("the `archive` file URL doesn't refer to an absolute path on this host", FORMS);
  }
}

/**
 * Imports an optional peer dependency. The name is passed as a parameter because bundlers fail on a
 * literal import of a package that isn't installed.
 */
async function importPeer(name: string): Promise<S3Package> {
  try {
    return await import(/* @vite-ignore */ /* webpackIgnore: true */ name);
  } catch (error) {
    const reason = codeOf(error)?.endsWith("MODULE_NOT_FOUND")
      ? "isn't installed"
      : "couldn't be loaded";
    throw invalid(
      `S3 archives require the ${name} package, which ${reason}: ${messageOf(error)}`,
      `run \`npm install ${name}\`. If you use a bundler, import \`s3Archive\` and pass its ` +
        "result as the `archive` option",
    );
  }
}

function invalid(message: string, hint: string): QuorateError {
  return invalidOption(message, hint, "archive");
}
