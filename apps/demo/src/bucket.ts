// Provides the witness for a two-node cluster: an S3 bucket in a temporary directory, served on
// loopback by `rclone serve s3`. rclone exits along with this process, even if this process is
// killed.

import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { QuorateError } from "@quorate/contracts";
import { killWithParent } from "@quorate/transport-nats/test-server";

export type Bucket = {
  /** The URL to pass as the `archive` option. */
  readonly url: string;
  /** The environment variables that a node needs to access the bucket. */
  readonly variables: NodeJS.ProcessEnv;
  /** Stops rclone and resolves once it has exited. Safe to call more than once. */
  close(): Promise<void>;
};

const bucketName = "demo";
const adapter = "@quorate/archive-s3";

/**
 * Starts rclone, using the binary in the `RCLONE` environment variable or else the one on the
 * `PATH`.
 */
export async function startBucket(directory: string): Promise<Bucket> {
  checkAdapter();
  mkdirSync(join(directory, bucketName), { recursive: true });
  const credentials = { AWS_ACCESS_KEY_ID: "quoratedemo", AWS_SECRET_ACCESS_KEY: randomUUID() };
  const flags = [
    "--addr=127.0.0.1:0",
    `--auth-key=${Object.values(credentials).join()}`,
    "--config=",
    // Disable ETag hashing, which would otherwise read every object on each listing.
    "--etag-hash=",
  ];
  const { RCLONE, PATH } = process.env;
  // Don't inherit the user's rclone settings. RCLONE_LOG_FILE, for example, would hide the log line
  // that we read the address from.
  const rclone = spawn(RCLONE || "rclone", ["serve", "s3", directory, ...flags], { env: { PATH } });
  killWithParent(rclone);
  const ended = new Promise((resolve) => rclone.once("close", resolve));
  const endpoint = await endpointOf(rclone);
  return {
    url: `s3://${bucketName}?endpoint=${endpoint}`,
    variables: { ...unsetAwsVariables(), ...credentials, AWS_EC2_METADATA_DISABLED: "true" },
    async close() {
      rclone.kill("SIGKILL");
      await ended;
    },
  };
}

/**
 * Checks for the S3 adapter up front. The nodes' own error would suggest `npm install`, which
 * doesn't help when the demo was installed by npx.
 */
function checkAdapter(): void {
  try {
    import.meta.resolve(adapter);
  } catch {
    throw noWitness(
      `A two-node cluster needs \`${adapter}\` for its witness, but that package isn't installed.`,
      `Run: npx -p @quorate/demo -p ${adapter} quorate-demo --nodes 2`,
    );
  }
}

/**
 * Clears the user's AWS settings, such as AWS_PROFILE, which would override the bucket's
 * credentials.
 */
function unsetAwsVariables(): NodeJS.ProcessEnv {
  const names = Object.keys(process.env).filter((name) => name.startsWith("AWS_"));
  return Object.fromEntries(names.map((name) => [name, undefined]));
}

/**
 * Resolves with rclone's URL once it's listening. Rejects if rclone is missing or too old to serve
 * S3.
 */
function endpointOf(rclone: ChildProcessWithoutNullStreams): Promise<string> {
  const { promise, resolve, reject } = Promise.withResolvers<string>();
  const fail = (cause: string): void => {
    const message =
      "A two-node cluster needs rclone to serve its witness, but " +
      `rclone failed to start: ${cause}.`;
    const hint =
      "Install rclone 1.73 or later (https://rclone.org/install; macOS: `brew install " +
      "rclone`), or set `RCLONE` to the path of the binary.";
    reject(noWitness(message, hint));
  };
  let lastLine = "no output";
  createInterface({ input: rclone.stderr }).on("line", (line) => {
    lastLine = line || lastLine;
    const endpoint = /http:\/\/127\.0\.0\.1:\d+/.exec(line)?.[0];
    if (endpoint !== undefined) resolve(endpoint);
  });
  rclone.once("error", (error) => fail(error.message));
  rclone.once("close", () => fail(lastLine));
  return promise;
}

function noWitness(message: string, hint: string): QuorateError {
  return new QuorateError<string>({ code: "QUORATE_DEMO_NO_WITNESS", message, hint });
}
