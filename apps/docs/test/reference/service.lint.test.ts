// The lists of routes, metrics, commands and keys agree with a running service.
import { startService } from "@quorate/counter";
import { memoryLogStorage } from "@quorate/memory";
import { afterAll, expect, test } from "vitest";
import { keyFlags } from "../../src/reference/configuration.ts";
import { allMetrics } from "../../src/reference/metrics.ts";
import { routesOf } from "../../src/reference/routes.ts";
import { describeService } from "../../src/reference/service.ts";

const service = await startService({
  access: "open",
  cluster: "test",
  storage: memoryLogStorage(),
});
afterAll(() => service.close());
const { commands, openApi } = describeService();
const parametersOf = (name: string) =>
  commands.find(({ words }) => words.join(" ") === name)?.parameters.map((each) => each.name);

test("every route is listed with its role", () => {
  const listed = routesOf(openApi).map(({ name, role = "monitor" }) => `${name} ${role}`);
  const served = service.routes.map(({ method, path, role }) => {
    return `${method} ${path.replaceAll(/:(\w+)(?:\{[^/]*\})?/g, "{$1}")} ${role}`;
  });
  expect(listed.toSorted()).toEqual(served.toSorted());
});

test("every metric is listed with its type and its labels", async () => {
  await service.node.call.counters.add({ name: "hits", by: 1 });
  const response = await service.handle(new Request("http://localhost/metrics"));
  const blocks = (await response.text()).split("\n\n");
  const listed = allMetrics();
  expect(blocks.length).toBeGreaterThan(40);
  for (const block of blocks) {
    const [, name, type] = /^# TYPE (\w+) (\w+)/m.exec(block) ?? [];
    const labels =
      block.match(/(?<=[{,])(?!raft_cluster=|node_id=|node_name=|le=)\w+(?==")/g) ?? undefined;
    const expected = { name, type, ...(labels && { labels: [...new Set(labels)] }) };
    expect(listed).toContainEqual(expect.objectContaining(expected));
  }
});

test("a metric is listed even if its help text is split across several strings", () => {
  expect(allMetrics().map(({ name }) => name)).toContain("quorate_on_one_disk");
});

test("commands of the command line and of the service are listed, but no hidden command", () => {
  expect(parametersOf("restore")).toContain("--data <directory>");
  expect(parametersOf("counter add")).toContain("--endpoints <urls>");
  expect(parametersOf("complete")).toBeUndefined();
});

test("every flag of start is a key of the configuration, except --config", () => {
  const others = parametersOf("start")?.filter((flag) => !keyFlags.has(flag));
  expect(others).toEqual(["--config <file>"]);
});
