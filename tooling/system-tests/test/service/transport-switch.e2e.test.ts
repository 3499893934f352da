// A cluster changes its transport under load, with a readiness check after every restart.
// transport-switch.deep.test.ts also moves it back, covers more combinations, and measures pauses.

import { NatsServer } from "@quorate/transport-nats/test-server";
import { expect, test } from "vitest";
import { soon } from "../../src/service/instances.ts";
import { Rollout, stepsOf } from "../../src/service/rollout.ts";

const timeout = 600_000;
const tcp = { type: "tcp" };

test("mistakes stop the rollout, and a killed leader loses nothing", { timeout }, async () => {
  await using broker = await NatsServer.start();
  const [listenOnBoth, sendOnNew] = stepsOf(tcp, { type: "nats", servers: [broker.url] });
  const rollout = await Rollout.start("members");
  const expectReason = (reason: RegExp) =>
    soon(async () => {
      expect(await rollout.readiness("n1")).toMatch(reason);
      const { exitCode, output } = await rollout.quorate("members wait --timeout-ms 1000");
      expect(output).toMatch(reason);
      expect(exitCode).not.toBe(0);
    });

  await rollout.restart("n1", sendOnNew);
  await expectReason(/out of step in a transport change/);
  await soon(async () => {
    const { output } = await rollout.quorate("doctor");
    expect(output).toMatch(/^Cause .*out of step in a transport change/);
    expect(output).not.toMatch(/\brecover\b/);
  });

  await broker.kill();
  await rollout.restart("n1", listenOnBoth);
  await expectReason(/isn't listening on both transports/);
  await broker.restart();
  await rollout.ready("n1");
  expect(rollout.failures).toEqual([]);

  await rollout.roll(listenOnBoth, ["n2", "n3"]);
  await rollout.roll(sendOnNew, ["n1"]);
  await rollout.killLeader();
  await rollout.roll(sendOnNew, ["n2", "n3"]);
  await rollout.verify();
});
