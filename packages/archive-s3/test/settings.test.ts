// Tests where the client gets its region and credentials. A server on loopback stands in for the
// EC2 metadata service, for a container's credentials service and for STS.

import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { afterAll, afterEach, describe, expect, test, vi } from "vitest";
import { createClient } from "../src/client.ts";
import { s3Archive } from "../src/index.ts";
import { parseOptions } from "../src/options.ts";

type Settings = { query?: string; env?: object; profile?: string; config?: string };

const Expiration = "2100-01-01T00:00:00Z";
const keysOf = (AccessKeyId: string) =>
  JSON.stringify({ AccessKeyId, SecretAccessKey: "secret", Token: "token", Expiration });
const responses: Record<string, string> = {
  "/latest/meta-data/placement/region": "ap-south-1",
  "/latest/meta-data/iam/security-credentials/role": keysOf("instance"),
  "/container": keysOf("container"),
  "/":
    "<AssumeRoleResponse><AssumeRoleResult><Credentials><AccessKeyId>assumed</AccessKeyId>" +
    `<SecretAccessKey>secret</SecretAccessKey><Expiration>${Expiration}</Expiration>` +
    "</Credentials></AssumeRoleResult></AssumeRoleResponse>",
};
const lookups: string[] = [];
const server = createServer(({ url = "" }, response) => {
  if (url.startsWith("/latest/")) lookups.push(url);
  response.setHeader("connection", "close").end(responses[url] ?? "role");
});
await once(server.listen(0, "127.0.0.1"), "listening");
const mock = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
afterAll(() => server[Symbol.asyncDispose]());
afterEach(() => vi.unstubAllEnvs());

const endpoint = "http://127.0.0.1:1";
const query = `endpoint=${endpoint}`;
const AWS_DEFAULT_REGION = "eu-west-2";
const profile = "region = eu-west-3";
const keys = { AWS_ACCESS_KEY_ID: "variable", AWS_SECRET_ACCESS_KEY: "secret" };
const base = "[profile base]\naws_access_key_id = profile\naws_secret_access_key = secret";
const role = "role_arn = arn:aws:iam::123456789012:role/archive\nsource_profile = base";

describe.each<Settings>([
  { query },
  { env: { AWS_ENDPOINT_URL: endpoint } },
  { env: { AWS_ENDPOINT_URL_S3: endpoint, AWS_ENDPOINT_URL: "" } },
  { profile: `endpoint_url = ${endpoint}` },
  { profile: "services = own", config: `[services own]\ns3 =\n  endpoint_url = ${endpoint}` },
  { env: { AWS_PROFILE: "own" }, config: `[profile own]\nendpoint_url = ${endpoint}` },
])("with the custom endpoint %j", (settings) => {
  test.each(["legacy", "auto", "AUTO"])("EC2 isn't asked in the %s mode", async (mode) => {
    const config = await configOf({
      ...settings,
      env: { ...settings.env, AWS_DEFAULTS_MODE: mode },
    });
    await expect(config.credentials()).rejects.toMatchObject({ name: "CredentialsProviderError" });
    expect(await config.region()).toBe("us-east-1");
    expect(await config.endpoint?.()).toMatchObject({ hostname: "127.0.0.1", port: 1 });
    expect(config.forcePathStyle).toBe(true);
    expect(lookups).toEqual([]);
  });
});

test.each<[Settings, string]>([
  [{ env: keys }, "variable"],
  [{ env: { ...keys, AWS_PROFILE: "" } }, "variable"],
  [{ env: { ...keys, AWS_PROFILE: "base" }, config: base }, "profile"],
  [{ env: { AWS_CONTAINER_CREDENTIALS_FULL_URI: `${mock}/container` } }, "container"],
  [{ env: { AWS_DEFAULTS_MODE: "auto" }, profile: role, config: base }, "assumed"],
  [{ profile: `${role}\ndefaults_mode = auto`, config: base }, "assumed"],
])("a custom endpoint with %j gets the %s keys without asking EC2", async (settings, key) => {
  const config = await configOf({ ...settings, query });
  expect(await config.credentials()).toMatchObject({ accessKeyId: key });
  expect(lookups).toEqual([]);
});

test.each<[Settings, string]>([
  [{ env: { AWS_DEFAULT_REGION } }, "eu-west-2"],
  [{ env: { AWS_DEFAULT_REGION, AWS_REGION: "" } }, "eu-west-2"],
  [{ query, env: { AWS_DEFAULT_REGION: "", AWS_REGION: "" } }, "us-east-1"],
  [{ query, env: { AWS_DEFAULT_REGION } }, "eu-west-2"],
  [{ query, env: { AWS_DEFAULT_REGION }, profile }, "eu-west-3"],
  [{ query, env: { AWS_REGION: "eu-west-1" }, profile }, "eu-west-1"],
  [{ query: `${query}&region=auto`, env: { AWS_REGION: "eu-west-1" } }, "auto"],
])("with %j, the region is %s and EC2 isn't asked", async (settings, region) => {
  const config = await configOf(settings);
  expect(await config.region()).toBe(region);
  expect(lookups).toEqual([]);
});

test.each<Settings>([
  {},
  { env: { AWS_REGION: "", AWS_ENDPOINT_URL: "", AWS_DEFAULTS_MODE: "", AWS_ACCESS_KEY_ID: "" } },
  { env: { AWS_ENDPOINT_URL: endpoint, AWS_IGNORE_CONFIGURED_ENDPOINT_URLS: "true" } },
])("with %j, Amazon S3 gets the EC2 instance's region and role", async (settings) => {
  const config = await configOf(settings);
  expect(await config.region()).toBe("ap-south-1");
  expect(await config.credentials()).toMatchObject({ accessKeyId: "instance" });
});

test.each([
  ["s3://shop/${STAGE}", "prefix"],
  ["s3://shop/pods/$(POD)", "prefix"],
  ["s3://shop?region=a&region=b", "repeats"],
])("the URL %s is refused", (url, message) => {
  expect(() => s3Archive(url)).toThrow(message);
});

async function configOf(settings: Settings) {
  const file = join(temporaryDirectory(), "config");
  writeFileSync(file, `[default]\n${settings.profile ?? ""}\n${settings.config ?? ""}\n`);
  for (const name of Object.keys(process.env)) {
    if (name.startsWith("AWS_")) vi.stubEnv(name, undefined);
  }
  const env = {
    // This stays set for as long as the lookup is enabled, so it can't reach the real service.
    AWS_EC2_METADATA_SERVICE_ENDPOINT: mock,
    AWS_ENDPOINT_URL_STS: mock,
    AWS_CONFIG_FILE: file,
    AWS_SHARED_CREDENTIALS_FILE: `${file}.missing`,
    ...settings.env,
  };
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  lookups.length = 0;
  const client = await createClient(parseOptions(`s3://shop?${settings.query ?? ""}`));
  // Wait for the defaults mode, so that its lookup can't outlive these variables.
  await client.config.retryStrategy();
  return client.config;
}
