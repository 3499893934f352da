// Text from nodes and from other clients cannot control a terminal, and scripts receive it
// unchanged.

import { oneNode } from "@quorate/server/fixtures";
import { expect, test } from "vitest";
import { run } from "../support/run.ts";

const hostile = "a\u001b[2J\u009b\u007f\r";
const escaped = String.raw`a\u001b[2J\u009b\u007f\u000d`;
const controls = /[^\P{Cc}\n\t]/u;

test("an error of a node is printed with its control characters escaped", async () => {
  const fetch = async () =>
    Response.json(
      { code: hostile, detail: hostile, hint: hostile, outcome: "none" },
      { status: 400 },
    );
  const { stderr } = await run(["members", "list", "--endpoints", "n1:1"], {}, { fetch });
  expect(stderr).toBe(`error: ${escaped}: ${escaped}\n  ${escaped}\n`);
});

test.each(["register get x", "register get x -o json"])(
  "%s prints the same JSON without controls",
  async (words) => {
    const { service, nodes } = oneNode();
    await service.request("PUT", "/v1/registers/x", { body: { value: hostile } });
    const [shown, piped] = [
      await run(words.split(" "), nodes, { isTerminal: true }),
      await run(words.split(" "), nodes),
    ];
    expect(shown.stdout).not.toMatch(controls);
    expect(piped.stdout).toContain(JSON.stringify(hostile));
    expect(JSON.parse(shown.stdout)).toEqual(JSON.parse(piped.stdout));
  },
);

test.each(["status", "status -o json", "doctor"])(
  "%s escapes the name of the cluster",
  async (words) => {
    const { service } = oneNode();
    const fetch = async (url: string, init: RequestInit) => {
      const response = await service.handle(new Request(url, init));
      return url.includes("/status?")
        ? Response.json({ ...Object(await response.json()), cluster: hostile })
        : response;
    };
    const env = { NO_COLOR: "1", QUORATE_ENDPOINTS: "127.0.0.1:8101" };
    const { stdout } = await run(words.split(" "), {}, { fetch, env, isTerminal: true });
    expect(stdout).toContain(String.raw`\u009b`);
    expect(stdout).not.toMatch(controls);
  },
);
