// `pnpm mix` runs the code of the other version, and explains why a version cannot be used.
import { join } from "node:path";
import { firstFailure } from "@quorate/simulator/fixtures";
import { start } from "@quorate/testkit/processes";
import { expect, test } from "vitest";
import { dependenciesOf } from "../../src/versions/from-registry.ts";
import { buildsWithCommit } from "./committed.ts";

/**
 * The source of a codec that acknowledges with the index after the last stored entry. Two members
 * with this codec are compatible with each other.
 */
const shiftingCodec = `
  import { msgpackCodec as original } from "./original.ts";
  const shift = (envelope, by) => {
    const { message } = envelope;
    if (message?.type !== "appendResponse" || !message.accepted) return envelope;
    const matchIndex = Math.max(0, message.matchIndex + by);
    return { ...envelope, message: { ...message, matchIndex } };
  };
  export function msgpackCodec() {
    const codec = original();
    const encode = (envelope) => codec.encode(shift(envelope, 1));
    return { ...codec, encode, decode: (bytes) => shift(codec.decode(bytes), -1) };
  }`;

function mix(...args: readonly string[]) {
  const main = join(import.meta.dirname, "../../src/versions/main.ts");
  const env = { npm_config_offline: "true" };
  return start([process.execPath, "--conditions=quorate-source", main, ...args], { env }).ended;
}

test("a commit with shifted acknowledgements passes alone, and fails in a mix", async () => {
  const builds = await buildsWithCommit({ package: "codec-msgpack", index: shiftingCodec });
  expect(await firstFailure([builds[0]], { seeds: 2 })).toBeUndefined();
  // The leader may commit the entry that it counted too early.
  const failure = await firstFailure(builds, { seeds: 20, passedOver: ["durable commitment"] });
  expect(failure?.property).toBe("true progress");
});

test.each([
  { lacks: "an export", index: "export {};", reason: "RaftNode" },
  {
    lacks: "a port",
    index: "export const RaftNode = { start: (options) => options.oldPort.open() };",
    reason: "open",
  },
])("a commit that fails for the lack of $lacks is rejected", async ({ index, reason }) => {
  await expect(buildsWithCommit({ package: "raft", index })).rejects.toThrow(
    new RegExp(`doesn't run in the current simulator.*${reason}.*Choose a later`, "s"),
  );
});

test.each([
  { args: [], says: "Usage: pnpm mix" },
  { args: ["no-such-commit"], says: `"no-such-commit" wasn't found` },
  { args: ["npm:"], says: "Use the form `npm:0.2.0`" },
  { args: ["npm:0.0.0-none"], says: "npm couldn't install 0.0.0-none" },
])("the arguments $args end with exit code 2 and a remedy", async ({ args, says }) => {
  expect(await mix(...args)).toEqual({ exitCode: 2, output: expect.stringContaining(says) });
});

test("a published version applies to node and codec, unless a package has its own", () => {
  expect(dependenciesOf("0.2.0,codec-msgpack@0.1.3,core@0.2.1")).toEqual({
    "@quorate/raft": "0.2.0",
    "@quorate/codec-msgpack": "0.1.3",
    "@quorate/core": "0.2.1",
  });
});
