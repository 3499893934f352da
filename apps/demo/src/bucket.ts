// The witness of a pair: a bucket in a temporary directory, which `rclone serve s3` serves on
// loopback. The process ends with this process, even if this process is killed.

import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { QuorateError } from "@quorate/contracts";
import { killWithParent } from "@quorate/transport-nats/test-server";

export type Bucket = {
  /** The value of the option `archive`. */
  readonly url: string;
  /** The environment variables that a node needs to use the bucket. */
  readonly variables: NodeJS.ProcessEnv;
  /** Resolves when rclone has ended. Idempotent. */
  close(): Promise<void>;
};

const bucketName = "demo";
const adapter = "@quorate/archive-s3";

/** Starts the program that `RCLONE` names, or else `rclone` from the `PATH`. */
export async function startBucket(directory: string): Promise<Bucket> {
  checkAdapter();
  mkdirSync(join(directory, bucketName), { recursive: true });
  const credentials = { AWS_ACCESS_KEY_ID: "quoratedemo", AWS_SECRET_ACCESS_KEY: randomUUID() };
  const flags = [
    "--addr=127.0.0.1:0",
    `--auth-key=${Object.values(credentials).join()}`,
    "--config=",
    // Otherwise each listing would read all its objects.
    "--etag-hash=",
  ];
  const { RCLONE, PATH } = process.env;
  // The user's own settings, such as RCLONE_LOG_FILE, could hide the line with the address.
  const rclone = spawn(RCLONE || "rclone", ["serve", "s3", directory, ...flags], { env: { PATH } });
  killWithParent(rclone);
  const ended = new Promise((resolve) => rclone.once("close", resolve));
  const endpoint = await endpointOf(rclone);
  return {
    url: `s3://${bucketName}?endpoint=${endpoint}`,
    variables: { ...unsetAwsVariables(), ...credentials },
    async close() {
      rclone.kill("SIGKILL");
      await ended;
    },
  };
}

/** The nodes would advise `npm install`, which does not reach a demo that npx has installed. */
function checkAdapter(): void {
  try {
    import.meta.resolve(adapter);
  } catch {
    throw noWitness(
      `Two nodes need the package ${adapter} for their witness, but it is not installed.`,
      `Run: npx -p @quorate/demo -p ${adapter} quorate-demo --nodes 2`,
    );
  }
}

/** The user's own settings, such as AWS_PROFILE, would override the credentials of the bucket. */
function unsetAwsVariables(): NodeJS.ProcessEnv {
  const names = Object.keys(process.env).filter((name) => name.startsWith("AWS_"));
  return Object.fromEntries(names.map((name) => [name, undefined]));
}

/** Resolves when rclone accepts requests. Rejects if it is missing, or too old to serve S3. */
function endpointOf(rclone: ChildProcessWithoutNullStreams): Promise<string> {
  const { promise, resolve, reject } = Promise.withResolvers<string>();
  const fail = (cause: string): void => {
    const message = `Two nodes need rclone to serve their witness, but it did not start: ${cause}.`;
    const hint =
      "Install rclone 1.73 or later (https://rclone.org/install; macOS: brew install rclone), " +
      "or set RCLONE to the path of its program.";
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
