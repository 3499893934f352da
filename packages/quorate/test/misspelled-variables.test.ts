// Environment variables whose names are a typo away from ones that decide where the data lives.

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
])("%s is refused if %s isn't set", async (typo, meant) => {
  await expect(complete({}, { [typo]: "value" })).rejects.toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    message: expect.stringContaining(typo),
    hint: expect.stringContaining(`rename it to ${meant}`),
  });
});

test.each([
  [{ data: "here" }, { QUORATE_DAT: "there" }],
  [{ members: { a: "a:1" } }, { QUORATE_PEER: "a:1" }],
  [{ data: ":memory:" }, { QUORATE_PEER: "a:1" }],
  [{}, { QUORATE_DATA: ":memory:", QUORATE_ARCHIV: "backups" }],
  [{}, { QUORATE_PEERS: "a:1", QUORATE_PEER: "a:1" }],
  [{}, { QUORATE_DATABASE: "app.db", QUORATE_PATH: "/", QUORATE_PEER_PORT: "tcp://a:1" }],
])("the options %j are accepted with the variables %j", async (options, environment) => {
  await expect(complete(options, environment)).resolves.toMatchObject(options);
});
