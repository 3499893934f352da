// Translates AWS SDK errors into archive errors, with a hint on how to fix each one.

import type { S3ServiceException } from "@aws-sdk/client-s3";
import { codeOf, messageOf } from "@quorate/contracts";
import { type ArchiveFailure, archiveFailed } from "@quorate/contracts/adapter-kit";

type Call = Pick<ArchiveFailure, "archive" | "action" | "key"> & {
  readonly signal: AbortSignal | undefined;
};

/** Only some responses include `Region`. Network errors only have a name and a message. */
type SdkError = Partial<S3ServiceException> & { readonly Region?: string };

const correctKeys =
  "check `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`, or the `credentials` option";
const renewToken =
  "renew `AWS_SESSION_TOKEN`, or use an IAM role so that the SDK refreshes credentials " +
  "automatically";

/** Hints for errors that won't go away until an operator fixes them, keyed by error name. */
const remedies: Readonly<Record<string, string>> = {
  CredentialsProviderError:
    "set `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`, set `AWS_PROFILE`, or attach an IAM " +
    "role to the host if you don't use a custom endpoint",
  InvalidAccessKeyId: correctKeys,
  SignatureDoesNotMatch: correctKeys,
  ExpiredToken: renewToken,
  InvalidToken: renewToken,
  InvalidListing:
    "check that the endpoint is an S3 server that supports ListObjectsV2, and that a proxy " +
    "isn't interfering",
  NoSuchBucket: "create the bucket, or check the bucket name and endpoint",
  RequestTimeTooSkewed: "fix this host's clock; S3 only tolerates 15 minutes of clock skew",
};

const WRONG_REGION = /Redirect$|^AuthorizationHeaderMalformed$|Region|LocationConstraint/;

/** These errors are worth retrying even though they have a 4xx status. */
const TRANSIENT_NAME = /^(RequestTimeout|BadDigest|IncompleteBody|NoSuchUpload)/;
/** A resumed download gets 412 or 416 if the object has been replaced in the meantime. */
const TRANSIENT_STATUSES = new Set([408, 409, 412, 416, 429, 499]);
/** S3, KMS and STS all have their own names for throttling, and some use the status 400 or 403. */
const THROTTLING_NAME = /Throttl|SlowDown|TooManyRequests|(Limit|Throughput)Exceeded/;

/**
 * Returns a `catch` handler that throws `QUORATE_ARCHIVE_FAILED`, or the abort reason if the call
 * was aborted.
 */
export function failedTo({ signal, ...call }: Call): (error: unknown) => never {
  return (error) => {
    signal?.throwIfAborted();
    if (call.action === "get" && isMissing(error)) {
      throw archiveFailed({ ...call, reason: "missing" });
    }
    const remedy = remedyOf(Object(error));
    throw archiveFailed({
      ...call,
      reason: remedy === undefined ? "unreachable" : "denied",
      // Don't attach the original error. It may contain the signed request and its session token,
      // which would end up in logs.
      cause: describeError(Object(error)),
      hint: remedy ?? "check the endpoint, your network connection and the S3 service's status",
    });
  };
}

export function isMissing(error: unknown): boolean {
  return Object(error).name === "NoSuchKey";
}

/** Returns true if the server rejected a request in a way that other credentials might fix. */
export function isRejection(thrown: unknown): boolean {
  const error: SdkError = Object(thrown);
  const status = error.$metadata?.httpStatusCode ?? 0;
  return [400, 401, 403].includes(status) && remedyOf(error) !== undefined;
}

/** Returns a hint for fixing the error, or undefined if the error may be transient. */
function remedyOf(error: SdkError): string | undefined {
  const { name = "" } = error;
  const status = error.$metadata?.httpStatusCode ?? 0;
  if (Object.hasOwn(remedies, name)) return remedies[name];
  if (THROTTLING_NAME.test(name)) return undefined;
  if (WRONG_REGION.test(name)) {
    const region = error.$response?.headers["x-amz-bucket-region"] ?? error.Region;
    return `set the \`region\` option or \`AWS_REGION\` to ${region ?? "the bucket's region"}`;
  }
  if (/CERT|UNABLE_TO_VERIFY/.test(codeOf(error) ?? "")) {
    return "fix the server's certificate, or add its CA to `NODE_EXTRA_CA_CERTS`";
  }
  if (status === 401 || status === 403) {
    return (
      "check that the credentials are valid and allow s3:ListBucket, s3:GetObject, " +
      "s3:PutObject, s3:DeleteObject and s3:AbortMultipartUpload, plus access to the KMS key " +
      "if you use one"
    );
  }
  if (TRANSIENT_NAME.test(name) || TRANSIENT_STATUSES.has(status)) return undefined;
  const isRejected = (status >= 300 && status < 500) || status === 501;
  return isRejected
    ? "check that the endpoint is an S3 server and that it supports the archive options you've set"
    : undefined;
}

function describeError(error: SdkError): string {
  const status = error.$metadata?.httpStatusCode;
  // When connecting fails for several addresses, the error has a code but no message.
  const message = messageOf(error).split("\n")[0] || (codeOf(error) ?? "no response");
  return status === undefined ? message : `${message} (${error.name}, HTTP ${status})`;
}
