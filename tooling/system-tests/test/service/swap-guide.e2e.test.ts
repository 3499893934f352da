// Follows the flags in docs/operate/settings.md, after first skipping straight to the last step.

import { randomBytes } from "node:crypto";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { expect, onTestFinished, test, vi } from "vitest";
import { Site, until } from "../../src/service/site.ts";

const ids = ["n1", "n2", "n3"];

test("a node on the wrong transport is diagnosed, and flags then move the cluster", {
  timeout: 240_000,
}, async () => {
  const secret = randomBytes(32).toString("base64");
  vi.stubEnv("QUORATE_SECRET", secret);
  onTestFinished(() => void vi.unstubAllEnvs());
  await using broker = await NatsServer.start();
  const site = await Site.create();
  const httpOf = (id: string): string => site.addressOf(id).http.replace("https", "http");
  const members = ids.map((id) => [id, { peer: site.addressOf(id).peer, http: httpOf(id) }]);
  site.env["QUORATE_ENDPOINTS"] = ids.map(httpOf).join(",");
  site.configure("~/cluster.json", {
    data: site.path("~/{id}"),
    members: Object.fromEntries(members),
  });
  const restart = async (id: string, ...flags: readonly string[]): Promise<void> => {
    // A leader without a successor would take 10 s to stop.
    await site.stop([id], "SIGKILL");
    await site.start([id], "~/cluster.json", ...flags);
  };
  const nats = `--transport nats --transport-servers ${broker.url} --transport-subject-prefix prod`;
  await site.start(ids, "~/cluster.json");
  await site.quorate("members wait");
  await site.quorate("counter add hits");

  vi.stubEnv("QUORATE_SECRET", undefined);
  await restart("n1", nats);
  await until(() => site.logs["n1"]?.includes("can reach 1 of 3 voters") === true);
  const status = await site.quorate("status");
  const doctor = await site.quorate("doctor", /Cause/);
  expect(status).toMatch(/^n1 .* nats .*\nn2 .* tcp\b.*\nn3 .* tcp\b/m);
  expect(doctor).toMatch(/^Cause \(on n1\): .*different transports: nats on n1; tcp on n2, n3/);
  expect(status).toMatch(/^n1: .*different transports: .*Restart the nodes .* same transport/m);
  expect(status + doctor).not.toMatch(/same codec|voters that are down/);
  expect(status + doctor + site.logs["n1"]).not.toMatch(/\brecover\b/);

  const both = nats.replaceAll("--transport", "--new-transport");
  for (const flags of [both, `${both} --send-on new`, nats]) {
    vi.stubEnv("QUORATE_SECRET", flags === nats ? undefined : secret);
    for (const id of ids) {
      await restart(id, flags);
      await site.quorate("members wait");
    }
  }
  expect(await site.quorate("counter add hits")).toBe("2\n");
});
