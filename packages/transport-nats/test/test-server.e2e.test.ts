// The broker for tests and demos ends with the process that started it.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { eventually } from "@quorate/testkit/eventually";
import { isListening } from "@quorate/testkit/ports";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { NatsServer } from "../src/test-server.ts";

beforeEach(skipWithoutNatsServer);

afterEach(() => vi.unstubAllEnvs());

test.each(["running", "paused"])(
  "a broker that is %s is gone when its parent was killed",
  async (state) => {
    const script = new URL("./fixtures/start-broker.ts", import.meta.url).pathname;
    const parent = spawn(process.execPath, [script, state], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    onTestFinished(() => void parent.kill("SIGKILL"));
    const [line] = await once(createInterface({ input: parent.stdout }), "line");
    const port = Number(line);
    expect(await isListening(port)).toBe(true);
    parent.kill("SIGKILL");
    await eventually(async () => expect(await isListening(port)).toBe(false));
  },
);

test("a broker whose program is missing rejects with instructions to install it", async () => {
  vi.stubEnv("NATS_SERVER", "/nowhere/nats-server");
  await expect(NatsServer.start()).rejects.toMatchObject({
    code: "QUORATE_BROKER_FAILED",
    details: { reason: "notStarted" },
    message: expect.stringContaining('Failed to run "/nowhere/nats-server"'),
    hint: expect.stringContaining("apt-get install nats-server"),
  });
});
