// `start` refuses any `QUORATE_*` variable that it wouldn't use.

import { expect, test } from "vitest";
import { withEnvironment } from "../src/environment.ts";

const complete = (options: object, environment: Record<string, string>) =>
  withEnvironment(options, environment, async (completed) => completed);

test.each([
  ["QUORATE_PEER", "QUORATE_PEERS"],
  ["QUORATE_PERES", "QUORATE_PEERS"],
  ["QUORATE_PEEERS", "QUORATE_PEERS"],
  ["QUORATE_DAAT", "QUORATE_DATA"],
  ["quorate_data", "QUORATE_DATA"],
  ["QUORUTE_DATA", "QUORATE_DATA"],
  ["QUORATE_ARCHIV", "QUORATE_ARCHIVE"],
  ["QUORATE_ARCHIVES", "QUORATE_ARCHIVE"],
  ["QUORATE_DATA_DIR", "QUORATE_DATA"],
  ["QUORATE_ARCHIVE_KEY_FILE_PATH", "QUORATE_ARCHIVE_KEY_FILE"],
  ["QUORATE_BOOTSTRAP", "QUORATE_BOOTSTRAP_UNTIL"],
])("%s is refused, and the hint suggests %s", async (typo, meant) => {
  await expect(complete({}, { [typo]: "value" })).rejects.toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    message: expect.stringContaining(typo),
    hint: expect.stringContaining(`rename it to ${meant}`),
  });
});

test.each<[object, Record<string, string>]>([
  [{}, { QUORATE_MEMBERS: "n1=a:1 n2=b:1" }],
  [{}, { QUORATE_CONFIG: "cluster.json" }],
  [{}, { QUORATE_SECRET_FILE: "peers.secret" }],
  [{}, { QUORATE_DATABASE: "app.db" }],
  [{}, { QUORATE_PORT: "7101" }],
  [{}, { QUORATE_NAME: "shop" }],
  [{}, { QUORATE_MEMBERS: "n1=a:1", QUORATE_DATA: ":memory:" }],
  [{}, { QUORATE_PEER: "a:1", QUORATE_PEERS: "a:1" }],
  [{ data: "here" }, { QUORATE_DAT: "there" }],
])("the options %j are refused with the variables %j", async (options, environment) => {
  const [unused] = Object.keys(environment);
  await expect(complete(options, environment)).rejects.toThrow(`${unused} is set`);
});

test("every unused variable is named at once, without its value", async () => {
  const environment = { QUORATE_ID: "private", "QUORATE_SECRET private": "=" };
  const { message } = await complete({}, environment).then(() => new Error(), Object);
  expect(message).toMatch(/QUORATE_ID.*QUORATE_SECRET/);
  expect(message).not.toContain("private");
});

test.each<[object, Record<string, string>]>([
  [{ data: ":memory:" }, { QUORATE_PEER: "a:1" }],
  [{}, { QUORATE_MEMBERS: "" }],
  [{}, { QUORATE_ENDPOINTS: "a:1", QUORATE_TOKEN_FILE: "token", QUORATE_LOCK_TOKEN: "7" }],
  [{}, { QUORATE_SEED: "7", QUORATE_TEST_KUBECONFIG: "kind" }],
])("the options %j are accepted with the variables %j", async (options, environment) => {
  await expect(complete(options, environment)).resolves.toEqual(options);
});

test.each(["QUORATE", "QUORATE_PEERS", "QUORATE_DATA", "QUORATE_1"])(
  "the variables that Kubernetes and Docker set for the service %s are harmless",
  async (service) => {
    const environment = {
      [`${service}_SERVICE_HOST`]: "10.0.0.1",
      [`${service}_SERVICE_PORT`]: "8101",
      [`${service}_SERVICE_PORT_ADMIN_HTTP`]: "8101",
      [`${service}_PORT`]: "tcp://10.0.0.1:8101",
      [`${service}_PORT_8101_TCP`]: "tcp://10.0.0.1:8101",
      [`${service}_PORT_8101_TCP_PROTO`]: "tcp",
      [`${service}_PORT_8101_TCP_PORT`]: "8101",
      [`${service}_PORT_53_UDP_ADDR`]: "10.0.0.1",
      [`${service}_NAME`]: "/web/quorate",
      [`${service}_ENV_QUORATE_DATA`]: "/data",
    };
    await expect(complete({}, environment)).resolves.toEqual({});
  },
);
