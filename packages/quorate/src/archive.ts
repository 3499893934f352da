// Turns the location of an archive into its adapter. A location is `s3://bucket/prefix`,
// `file:///directory` or the path of a directory. No error quotes a URL, which may have a secret.

import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { directoryArchive } from "@quorate/archive-directory";
import { type Archive, codeOf, messageOf, QuorateError } from "@quorate/contracts";
import type { AdapterModule } from "@quorate/node";

type Location =
  | { readonly type: "directory"; readonly path: string }
  | { readonly type: "s3"; readonly url: string };

type S3Package = { readonly s3Archive: (url: string) => Archive };

const FORMS = "write it as s3://BUCKET/PREFIX, file:///DIRECTORY or the path of a directory";

/** Creates the adapter, and sends no request. Rejects with `QUORATE_OPTIONS_INVALID`. */
export async function archiveAt(text: string): Promise<Archive> {
  const location = parseLocation(text);
  if (location.type === "s3") {
    const { s3Archive } = await importPeer("@quorate/archive-s3");
    return s3Archive(location.url);
  }
  return directoryArchive(location.path);
}

/** Returns what the checks of the options can know about an archive without loading a module. */
export function describeArchive(
  archive: string | Archive | AdapterModule,
): Pick<Archive, "name" | "whyNoWitness"> {
  if (typeof archive !== "string") return "name" in archive ? archive : { name: archive.export };
  const location = parseLocation(archive);
  return location.type === "directory" ? directoryArchive(location.path) : { name: location.url };
}

/** Returns true if a location is meant as a URL. A single letter is a drive of Windows. */
export function isUrl(text: string): boolean {
  return /^[a-z][a-z\d+]+:|.{2}:\/\//i.test(text);
}

/**
 * Throws `QUORATE_OPTIONS_INVALID`. A mistyped URL must not become a directory: the archive would
 * look healthy, and would be lost with its machine.
 */
export function parseLocation(text: string): Location {
  if (text.trim() === "") throw invalid("archive is empty", FORMS);
  if (text === ":memory:" || text.startsWith("~")) {
    throw invalid(`archive is ${text}, which is not the path of a directory`, FORMS);
  }
  if (!isUrl(text)) return { type: "directory", path: resolve(text) };
  if (text.startsWith("file://")) return { type: "directory", path: pathOf(text) };
  if (!text.startsWith("s3://")) {
    const hint = `${FORMS}. For a server that is compatible with S3, add ?endpoint=https://HOST`;
    throw invalid("archive is a URL that begins with neither s3:// nor file://", hint);
  }
  // A secret key may contain slashes, so a parser of URLs would miss it.
  if (/^s3:\/\/([^/]*|.*:.*)@/.test(text)) {
    const hint = "remove them, and set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";
    throw invalid("archive is a URL with credentials, which logs and ps would show", hint);
  }
  return { type: "s3", url: text };
}

function pathOf(url: string): string {
  try {
    return resolve(fileURLToPath(url));
  } catch {
    throw invalid("archive is a file URL without an absolute path on this machine", FORMS);
  }
}

/** The name is a parameter, because a bundler fails at a literal name that is not installed. */
async function importPeer(name: string): Promise<S3Package> {
  try {
    return await import(/* @vite-ignore */ /* webpackIgnore: true */ name);
  } catch (error) {
    const reason = codeOf(error)?.endsWith("MODULE_NOT_FOUND") ? "is missing" : "cannot be loaded";
    throw invalid(
      `an archive in S3 needs the package ${name}, which ${reason}: ${messageOf(error)}`,
      `run npm install ${name}. In a bundle, import s3Archive and pass its result as archive`,
    );
  }
}

function invalid(message: string, hint: string): QuorateError {
  const details = { option: "archive" };
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint, details });
}
