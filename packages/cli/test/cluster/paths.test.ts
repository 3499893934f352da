// Endpoints that a reverse proxy serves below a path.

import { oneNode } from "@quorate/server/fixtures";
import { expect, test } from "vitest";
import { run } from "../support/run.ts";

test("a command follows a redirect from the path of a follower to that of the leader", async () => {
  const { service, nodes } = oneNode();
  const fetch = async (url: string, init?: RequestInit): Promise<Response> => {
    const [, node, route] = /^http:\/\/proxy\/(n1|nodes\/n2)(\/v1\/.*)$/.exec(url) ?? [];
    if (node === undefined) return new Response(null, { status: 404 });
    if (node === "n1") return service.handle(new Request(`http://127.0.0.1:8101${route}`, init));
    return new Response(null, { status: 307, headers: { location: `http://proxy/n1${route}` } });
  };
  const argv = ["members", "list", "--endpoints", "http://proxy/nodes/n2/"];
  expect(await run(argv, nodes, { fetch })).toMatchObject({ exitCode: 0, stderr: "" });
});
