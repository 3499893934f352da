// Commands that print without end stop when their reader has left, as in
// `quorate-counter counter watch | head -1`.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { serviceState } from "@quorate/counter";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { startNode } from "@quorate/node";
import { serve } from "@quorate/server";
import { expect, onTestFinished, test } from "vitest";
import { bin } from "../../src/service/bin.ts";

test.each(["counter watch", "status --watch", "export"])(
  "%s ends without a reader",
  { timeout: 20_000 },
  async (words) => {
    const place = { storage: memoryLogStorage(), transport: memoryNetwork().transport("a") };
    const members = { a: { http: "http://a.test" } };
    const node = await startNode({ cluster: "c", id: "a", members, state: serviceState, ...place });
    await using service = await serve(node, { http: 0 });
    await node.call.counters.add({ name: "hits", by: 1 });
    const argv = [bin, ...words.split(" "), "--endpoints", service.url ?? ""];
    const child = spawn(process.execPath, argv);
    onTestFinished(() => void child.kill());
    child.stdout.destroy();
    expect(await once(child, "exit")).toEqual([0, null]);
  },
);
