// Endpoints that a reverse proxy serves below a path.

import { oneNode } from "@quorate/server/fixtures";
import { expect, test } from "vitest";
import { run } from "../support/run.ts";

test("a command sends its requests below the endpoint's path", async () => {
  const { service, nodes } = oneNode();
  const fetch = async (url: string, init?: RequestInit): Promise<Response> => {
    const [, route] = /^http:\/\/proxy\/nodes\/n1(\/v1\/.*)$/.exec(url) ?? [];
    if (route === undefined) return new Response(null, { status: 404 });
    return service.handle(new Request(`http://127.0.0.1:8101${route}`, init));
  };
  const argv = ["members", "list", "--endpoints", "http://proxy/nodes/n1/"];
  expect(await run(argv, nodes, { fetch })).toMatchObject({ exitCode: 0, stderr: "" });
});
