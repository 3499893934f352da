// The options of an archive in S3, and their form as a URL.

import { QuorateError } from "@quorate/contracts";
import { check, schema } from "@quorate/contracts/adapter-kit";

export type S3Credentials = {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string | undefined;
};

export type S3ArchiveOptions = {
  /** The name of a bucket that exists. */
  readonly bucket: string;
  /** The folder in the bucket, such as `production`. Default: the whole bucket. */
  readonly prefix?: string | undefined;
  /** Default: `AWS_REGION`, the AWS profile, `AWS_DEFAULT_REGION`, or else `us-east-1`. */
  readonly region?: string | undefined;
  /** The URL of a compatible server. Default: `AWS_ENDPOINT_URL_S3` or `AWS_ENDPOINT_URL`. */
  readonly endpoint?: string | undefined;
  /** Puts the bucket into the path instead of the host name. Default: true with an endpoint. */
  readonly forcePathStyle?: boolean | undefined;
  /** Default: the chain of the SDK, which tries variables, profiles and the machine's role. */
  readonly credentials?: S3Credentials | undefined;
  /** Default: `aws:kms` with `kmsKeyId`, and otherwise the setting of the bucket. */
  readonly serverSideEncryption?: "AES256" | "aws:kms" | "aws:kms:dsse" | undefined;
  /** The id, alias or ARN of the key in KMS that encrypts the objects. */
  readonly kmsKeyId?: string | undefined;
};

const URL_PARAMETERS = ["region", "endpoint", "forcePathStyle", "serverSideEncryption", "kmsKeyId"];
const HINT = "the README of @quorate/archive-s3 describes each option, and the form of the URL";

const { exactObject, flag, is, oneOf, optional, text } = schema;

const credentialsSchema = exactObject<S3Credentials>({
  accessKeyId: text,
  secretAccessKey: text,
  sessionToken: optional(text),
});

const optionsSchema = exactObject<S3ArchiveOptions>({
  bucket: is("the name of a bucket, without a scheme or a slash", isName),
  prefix: optional(is("a folder such as shop/production", isPrefix)),
  region: optional(is("a region such as eu-west-1", isName)),
  endpoint: optional(is("a URL with http:// or https://, and without a login", isEndpoint)),
  forcePathStyle: optional(flag),
  credentials: optional(credentialsSchema),
  serverSideEncryption: optional(oneOf("AES256", "aws:kms", "aws:kms:dsse")),
  kmsKeyId: optional(text),
});

/** Returns checked options. Throws `QUORATE_OPTIONS_INVALID`. */
export function parseOptions(given: S3ArchiveOptions | string): S3ArchiveOptions {
  const options = typeof given === "string" ? parseUrl(given) : given;
  // The message of the schema would quote the string.
  if (typeof options?.credentials === "string") {
    throw invalid("credentials must be an object with accessKeyId and secretAccessKey.");
  }
  check(optionsSchema, { name: "", value: options, hint: HINT });
  if (options.kmsKeyId !== undefined && options.serverSideEncryption === "AES256") {
    throw invalid('kmsKeyId requires the serverSideEncryption "aws:kms" or "aws:kms:dsse".');
  }
  return options;
}

/** Returns the start of all keys. Its slash keeps `production` from matching `production-2`. */
export function keyPrefixOf({ prefix = "" }: S3ArchiveOptions): string {
  const names = prefix.split("/").filter((name) => name !== "");
  return names.map((name) => `${name}/`).join("");
}

/** The prefix is taken literally, as in `aws s3`. No error quotes the URL: it may have a secret. */
function parseUrl(url: string): S3ArchiveOptions {
  const [, bucket, prefix, query] = /^s3:\/\/([\w.-]+)(\/[^?]*)?(\?.*)?$/.exec(url) ?? [];
  const hint = "correct the URL; credentials belong in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";
  if (bucket === undefined) {
    throw invalid("the URL of the archive must be s3://bucket/prefix, without a login.", hint);
  }
  const parameters: Record<string, unknown> = Object.fromEntries(new URLSearchParams(query));
  check(schema.onlyKeys(...URL_PARAMETERS), { name: "the URL's query", value: parameters, hint });
  const style = parameters["forcePathStyle"];
  if (style === "true" || style === "false") parameters["forcePathStyle"] = style === "true";
  return { ...parameters, bucket, prefix };
}

function isName(value: unknown): boolean {
  return typeof value === "string" && /^\w[\w.-]*$/.test(value);
}

/** Servers and proxies resolve `..` in a path, so the objects would land in another folder. */
function isPrefix(value: unknown): boolean {
  return typeof value === "string" && !/(^|\/)\.\.?(\/|$)/.test(value);
}

function isEndpoint(value: unknown): boolean {
  return typeof value === "string" && /^https?:\/\/[^@]+$/.test(value) && URL.canParse(value);
}

function invalid(message: string, hint: string = HINT): QuorateError {
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
}
