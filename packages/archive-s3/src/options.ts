// Defines the S3 archive options and parses their `s3://` URL form.

import { check, invalidOption, schema } from "@quorate/contracts/adapter-kit";

export type S3Credentials = {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string | undefined;
};

export type S3ArchiveOptions = {
  /** The bucket name. The bucket must already exist. */
  readonly bucket: string;
  /** A folder within the bucket, such as `production`. Defaults to the root of the bucket. */
  readonly prefix?: string | undefined;
  /**
   * Defaults to `AWS_REGION`, then the AWS profile, then `AWS_DEFAULT_REGION`, then the EC2
   * instance's region (unless there's an endpoint), and finally `us-east-1`.
   */
  readonly region?: string | undefined;
  /**
   * The URL of an S3-compatible server. Defaults to `AWS_ENDPOINT_URL_S3`, `AWS_ENDPOINT_URL` or
   * the AWS profile's `endpoint_url`.
   */
  readonly endpoint?: string | undefined;
  /**
   * Puts the bucket name in the URL path instead of the hostname. Defaults to true if an endpoint
   * is set.
   */
  readonly forcePathStyle?: boolean | undefined;
  /**
   * Defaults to the SDK's credential chain: environment variables, profiles, then the host's IAM
   * role. An EC2 instance's role isn't used if there's an endpoint.
   */
  readonly credentials?: S3Credentials | undefined;
  /** Defaults to `aws:kms` if `kmsKeyId` is set, and to the bucket's own setting otherwise. */
  readonly serverSideEncryption?: "AES256" | "aws:kms" | "aws:kms:dsse" | undefined;
  /** The ID, alias or ARN of the KMS key to encrypt objects with. */
  readonly kmsKeyId?: string | undefined;
};

const URL_PARAMETERS = ["region", "endpoint", "forcePathStyle", "serverSideEncryption", "kmsKeyId"];
const HINT = "see the @quorate/archive-s3 README for the available options and the URL format";

const { exactObject, flag, is, oneOf, optional, text } = schema;

const credentialsSchema = exactObject<S3Credentials>({
  accessKeyId: text,
  secretAccessKey: text,
  sessionToken: optional(text),
});

const optionsSchema = exactObject<S3ArchiveOptions>({
  bucket: is("a bucket name without a scheme or slashes", isName),
  prefix: optional(is("a folder such as shop/production, without variables", isPrefix)),
  region: optional(is("a region such as eu-west-1", isName)),
  endpoint: optional(is("an http:// or https:// URL without a username or password", isEndpoint)),
  forcePathStyle: optional(flag),
  credentials: optional(credentialsSchema),
  serverSideEncryption: optional(oneOf("AES256", "aws:kms", "aws:kms:dsse")),
  kmsKeyId: optional(text),
});

/** Parses and validates the options. Throws `QUORATE_OPTIONS_INVALID` if they're invalid. */
export function parseOptions(given: S3ArchiveOptions | string): S3ArchiveOptions {
  const options = typeof given === "string" ? parseUrl(given) : given;
  check(optionsSchema, { name: "", value: options, hint: HINT });
  if (options.kmsKeyId !== undefined && options.serverSideEncryption === "AES256") {
    const message = '`kmsKeyId` requires `serverSideEncryption` to be "aws:kms" or "aws:kms:dsse".';
    throw invalidOption(message, HINT);
  }
  return options;
}

/**
 * Returns the prefix for all keys. The trailing slash stops `production` from matching
 * `production-2`.
 */
export function keyPrefixOf({ prefix = "" }: S3ArchiveOptions): string {
  const names = prefix.split("/").filter((name) => name !== "");
  return names.map((name) => `${name}/`).join("");
}

/**
 * Parses an `s3://` URL. As with `aws s3`, the prefix isn't percent-decoded. Errors never include
 * the URL, in case it contains a secret.
 */
function parseUrl(url: string): S3ArchiveOptions {
  const [, bucket, prefix, query] = /^s3:\/\/([\w.-]+)(\/[^?]*)?(\?.*)?$/.exec(url) ?? [];
  const hint =
    "fix the URL, and put any credentials in `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`";
  if (bucket === undefined) {
    throw invalidOption(
      "the archive URL must have the form s3://bucket/prefix, without a username or password.",
      hint,
    );
  }
  const given = new URLSearchParams(query);
  const repeated = URL_PARAMETERS.find((name) => given.getAll(name).length > 1);
  if (repeated !== undefined) {
    throw invalidOption(`the archive URL repeats \`${repeated}\`.`, "remove all but one of them");
  }
  const parameters: Record<string, unknown> = Object.fromEntries(given);
  check(schema.onlyKeys(...URL_PARAMETERS), { name: "the URL's query", value: parameters, hint });
  const style = parameters["forcePathStyle"];
  if (style === "true" || style === "false") parameters["forcePathStyle"] = style === "true";
  return { ...parameters, bucket, prefix };
}

function isName(value: unknown): boolean {
  return typeof value === "string" && /^\w[\w.-]*$/.test(value);
}

/**
 * Rejects `.` and `..` segments. Servers and proxies normalize them, so objects could end up in the
 * wrong folder. So could an unexpanded `$(NAME)` or `${NAME}`, which every deployment would share.
 */
function isPrefix(value: unknown): boolean {
  return typeof value === "string" && !/(^|\/)\.\.?(\/|$)|\$[({]/.test(value);
}

function isEndpoint(value: unknown): boolean {
  return typeof value === "string" && /^https?:\/\/[^@]+$/.test(value) && URL.canParse(value);
}
