// Nodes pass the addresses of members to clients unchanged. So a node must not start with an
// address that clients cannot use.
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { sampleService } from "@quorate/server/fixtures";
import { expect, onTestFinished, test } from "vitest";
import { startService } from "../../src/service/start-service.ts";

test("a service does not start if the HTTP address of a member has no scheme", async () => {
  const members = { n1: { http: "http://127.0.0.1:8101" }, n2: { http: "127.0.0.1:8102" } };
  const parts = { storage: memoryLogStorage(), transport: memoryNetwork().transport("n1") };
  const starting = startService(sampleService, {
    cluster: "shop",
    id: "n1",
    members,
    ...parts,
    onEvent: () => {},
  });
  onTestFinished(async () => (await starting.catch(() => undefined))?.close());
  await expect(starting.then(() => "started")).rejects.toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    details: { option: "members.n2.http" },
  });
});
