// The table of keys is generated from the schema. After a change of the schema, run
// `vitest run documents -u`.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { flagOf } from "../../src/config/flags.ts";
import { type ConfigKey, configKeys } from "../../src/config/keys.ts";

const introduction = `# Configuration keys

<!-- Generated from the schema by packages/cli/test/config/documents.test.ts. -->

This page lists the keys you can use to [configure a node](../deploy/configuration.md). Dots indicate
nesting, so \`raft.heartbeatMs\` is written as \`{"raft": {"heartbeatMs": 50}}\` in the config file. You
can also set each key with a flag, such as \`--raft-heartbeat-ms\`, or with the matching environment
variable, such as \`QUORATE_RAFT_HEARTBEAT_MS\`.

The defaults for \`snapshots\` and \`limits\` are listed in [RaftNode options](raft-options.md), with
two exceptions: \`limits.maxCommandBytes\` is [higher in a service](limits.md#state-and-log), and
\`limits.maxUncommittedBytes\` is [lower when memory is limited](../../packages/node#options). For the
\`stateLimits\` defaults, see [Limits](limits.md#state-and-log).
`;

function tableOf([section, keys = []]: [string, ConfigKey[] | undefined]): string {
  const head = "| Key | Flag | Default | Description |\n| --- | --- | --- | --- |\n";
  return `\n## ${section}\n\n${head}${keys.map(rowOf).join("")}`;
}

function rowOf(key: ConfigKey): string {
  const { default: defaultValue, description } = key.schema;
  const flag = flagOf(key).flags.replaceAll("|", "\\|");
  const shownDefault = defaultValue === undefined ? "" : `\`${JSON.stringify(defaultValue)}\``;
  return `| \`${key.name}\` | \`${flag}\` | ${shownDefault} | ${description} |\n`;
}

test("the table lists every key with its flag, its default and its description", async () => {
  const sections = Object.groupBy(configKeys, ({ path }) =>
    path.length === 1 ? "Top level" : `\`${path[0]}\``,
  );
  const document = introduction + Object.entries(sections).map(tableOf).join("");
  await expect(document).toMatchFileSnapshot("../../../../docs/reference/configuration-keys.md");
});

const limits = readFileSync(
  new URL("../../../../docs/reference/limits.md", import.meta.url),
  "utf8",
);
const rows = Array.from(limits.matchAll(/^\| `(\w+\.\w+)` \| (.*?) \|/gm), ([, name, shown]) => ({
  name,
  shown,
}));

test.each(rows)("$name in the guide to limits is a key, and has its default", ({ name, shown }) => {
  const key = configKeys.find((each) => each.name === name);
  expect(key).toBeDefined();
  // The defaults of `limits` and `stateLimits` are not in the schema.
  expect(shown).toBe(JSON.stringify(key?.schema.default) ?? shown);
});
