// `tcp()`, which takes its address from the list of members.
import { plainCodec } from "@quorate/conformance";
import { expect, test } from "vitest";
import { tcp } from "../src/index.ts";

const receiver = {
  identity: { clusterName: "c", nodeId: "a", incarnation: "1" },
  onMessage: () => {},
  onEvent: () => {},
};

test("a node listens at its own address, or at the option listen", async () => {
  await using first = tcp({ codec: plainCodec(), listen: { host: "127.0.0.1", port: 0 } })(
    "name-elsewhere:7100",
  );
  await first.start(receiver);
  const port = first.address?.port ?? 0;
  await first.close();
  await using second = tcp({ codec: plainCodec() })(`127.0.0.1:${port}`);
  await second.start(receiver);
  expect(second.address).toEqual({ host: "127.0.0.1", port });
});

test("an address that is not host:port is rejected", () => {
  expect(() => tcp({ codec: plainCodec() })("a")).toThrow(
    expect.objectContaining({ code: "QUORATE_OPTIONS_INVALID" }),
  );
});
