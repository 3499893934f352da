// Starts a real S3 server on this host, at an address that containers and pods can reach.
import { archiveKeys } from "@quorate/testkit/archive-keys";
import { s3Credentials, S3Server } from "@quorate/testkit/s3-server";
import { onTestFinished } from "vitest";
import type { Shell } from "./shell.ts";

/** `envFile` contains the environment variables that enable the archive, in .env format. */
type Bucket = { readonly url: string; readonly envFile: string };

export async function startBucket(shell: Shell): Promise<Bucket> {
  const host = process.env["QUORATE_TEST_HOST_ADDRESS"] || (await gatewayOfBridge(shell));
  const server = await S3Server.start(host);
  onTestFinished(() => server[Symbol.asyncDispose]());
  const url = "s3://shop/production";
  const variables = {
    QUORATE_ARCHIVE: url,
    QUORATE_ARCHIVE_KEY: archiveKeys.right,
    AWS_REGION: "eu-west-1",
    AWS_ENDPOINT_URL: server.endpoint,
    ...s3Credentials,
  };
  const lines = Object.entries(variables).map(([name, value]) => `${name}=${value}\n`);
  return { url, envFile: lines.join("") };
}

async function gatewayOfBridge(shell: Shell): Promise<string> {
  const [bridge] = JSON.parse(await shell.run("docker network inspect bridge"));
  const [{ Gateway, Subnet }] = bridge.IPAM.Config;
  // Docker may not report a gateway until it's first restarted, so derive one from the subnet.
  return Gateway || Subnet.replace(/0\/\d+$/, "1");
}
