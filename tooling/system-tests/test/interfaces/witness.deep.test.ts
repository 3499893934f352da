// The libraries run a pair from its variables, over a real broker and a real S3 server.

import { openDatabase } from "@quorate/sqlite";
import { s3Credentials, S3Server, skipWithoutS3Server } from "@quorate/testkit/s3-server";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { nats } from "@quorate/transport-nats";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { healthOf, locks, start } from "quorate";
import { afterEach, beforeEach, expect, test, vi } from "vitest";

vi.setConfig({ testTimeout: 240_000 });
beforeEach(skipWithoutS3Server);
afterEach(() => void vi.unstubAllEnvs());

const state = { locks: locks.state };
const patient = { timeout: 90_000 };

test.each([
  ["start", (options: object) => start({ state, ...options })],
  ["start with a worker", (options: object) => start({ state, worker: true, ...options })],
  ["openDatabase", (options: object) => openDatabase({ state, ...options }).then((db) => db.node)],
])("a pair of %s keeps a lock when its leader stops", async (_, startWith) => {
  await using bucket = await S3Server.start();
  await using broker = await NatsServer.start();
  for (const [name, value] of Object.entries(s3Credentials)) vi.stubEnv(name, value);
  vi.stubEnv("QUORATE_ARCHIVE", bucket.urlOf("production"));
  vi.stubEnv("QUORATE_ARCHIVE_KEY", "none");
  vi.stubEnv("QUORATE_WITNESS", "true");
  const servers = [broker.url];
  await using one = await startWith({ data: temporaryDirectory(), transport: nats({ servers }) });
  await using other = await startWith({ data: temporaryDirectory(), transport: nats({ servers }) });
  const findLeader = () => [one, other].find((node) => healthOf(node).tolerates === 1);
  const leader = await vi.waitUntil(findLeader, patient);
  const follower = leader === one ? other : one;
  const { token } = await locks(follower).acquire("import", { ttlMs: 120_000 });

  await vi.waitUntil(findLeader, patient);
  await leader.raft.close({ timeoutMs: 0 });

  await vi.waitUntil(() => follower.raft.currentStatus().witness?.isOnOneDisk, patient);
  expect(await locks(follower).inspect("import")).toMatchObject({ token });
});
