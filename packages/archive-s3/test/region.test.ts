// Tests which region the client uses. The SDK's lookup in the EC2 metadata service is replaced with
// a spy, and these tests don't send any requests.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { NODE_REGION_CONFIG_OPTIONS } from "@smithy/core/config";
import { expect, onTestFinished, test, vi } from "vitest";
import { createClient } from "../src/client.ts";

type Settings = { endpoint?: string; region?: string; env?: object; profile?: string };

const endpoint = "http://127.0.0.1:1";
const AWS_DEFAULT_REGION = "eu-west-2";
const profile = "region = eu-west-3";

test.each<[Settings, string]>([
  [{ endpoint }, "us-east-1"],
  [{ env: { AWS_ENDPOINT_URL: endpoint } }, "us-east-1"],
  [{ env: { AWS_ENDPOINT_URL_S3: endpoint } }, "us-east-1"],
  [{ profile: `endpoint_url = ${endpoint}` }, "us-east-1"],
  [{ env: { AWS_DEFAULT_REGION } }, "eu-west-2"],
  [{ endpoint, env: { AWS_DEFAULT_REGION } }, "eu-west-2"],
  [{ endpoint, env: { AWS_DEFAULT_REGION }, profile }, "eu-west-3"],
  [{ endpoint, env: { AWS_REGION: "eu-west-1" }, profile }, "eu-west-1"],
  [{ endpoint, env: { AWS_REGION: "eu-west-1" }, region: "auto" }, "auto"],
])("with %j, the region is %s and EC2 isn't asked", async (settings, region) => {
  expect(await resolve(settings)).toEqual({ region, lookups: 0 });
});

test("without an endpoint or a region, the EC2 instance's region is used", async () => {
  expect(await resolve({})).toEqual({ region: "ap-south-1", lookups: 1 });
});

async function resolve({ env = {}, profile: lines = "", ...options }: Settings) {
  // The cast is safe because the SDK's default is a function, although its type allows a string.
  const sdkDefaults = NODE_REGION_CONFIG_OPTIONS as { default: () => Promise<string> };
  const lookup = vi.spyOn(sdkDefaults, "default").mockResolvedValue("ap-south-1");
  onTestFinished(() => {
    lookup.mockRestore();
    vi.unstubAllEnvs();
  });
  const file = join(temporaryDirectory(), "config");
  writeFileSync(file, `[default]\n${lines}\n`);
  for (const name of Object.keys(process.env)) {
    if (/^AWS_(?!EC2_METADATA_DISABLED)/.test(name)) vi.stubEnv(name, undefined);
  }
  const files = { AWS_CONFIG_FILE: file, AWS_SHARED_CREDENTIALS_FILE: `${file}.missing` };
  for (const [name, value] of Object.entries({ ...files, ...env })) vi.stubEnv(name, value);
  const client = await createClient({ bucket: "shop", ...options });
  return { region: await client.config.region(), lookups: lookup.mock.calls.length };
}
