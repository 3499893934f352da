// The list of configuration keys is generated from the schema. If you change the schema, run
// `vitest run documents -u`.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { flagOf } from "../../src/config/flags.ts";
import { type ConfigKey, configKeys } from "../../src/config/keys.ts";

const introduction = `# Configuration keys

**Applies to:** the service.

<!-- Generated from the schema by packages/cli/test/config/documents.test.ts. -->

This page lists the keys you can use to [configure a node](../deploy/configuration.md). Dots indicate
nesting, so \`raft.heartbeatMs\` is written as \`{"raft": {"heartbeatMs": 50}}\` in the config file. You
can also set each key with a flag, such as \`--raft-heartbeat-ms\`, or with the matching environment
variable, such as \`QUORATE_RAFT_HEARTBEAT_MS\`. To see every flag, run \`quorate-counter start --help\`.
`;

const otherDefaults = `
Two defaults are different in a service: \`limits.maxCommandBytes\` is [higher](limits.md#state-and-log), and
\`limits.maxUncommittedBytes\` is [lower when memory is limited](../../packages/node#options).
`;

/**
 * Other reference pages that already describe some of the config keys. For those keys, the
 * generated list links to the other page instead of repeating the description.
 */
const otherPages = [
  { title: "Limits", file: "limits.md", sections: ["stateLimits", "client", "http"] },
  { title: "RaftNode options", file: "raft-options.md", sections: ["raft", "snapshots", "limits"] },
].map((page) => ({ ...page, text: readReference(page.file) }));

function readReference(file: string): string {
  return readFileSync(new URL(`../../../../docs/reference/${file}`, import.meta.url), "utf8");
}

function pageOf({ name, path: [section = ""] }: ConfigKey) {
  return otherPages.find(
    ({ sections, text }) => sections.includes(section) && text.includes(`\n| \`${name}\` |`),
  );
}

/** The schema describes the `--members` flag, which has a different format from the key. */
const membersInFile =
  "each member's ID and [addresses](../deploy/configuration.md#set-the-addresses)";

/** Converts a description from the style of `--help` to sentences. */
function sentencesOf(help: string): string[] {
  const text = help.replace(/ \(default: (.+)\)$/, "; defaults to $1");
  const code = /QUORATE_\w+|\w+:\/\/[\w/.:]+|\{host\}|\/readyz|\bps\b/g;
  const clauses = text.replaceAll(code, "`$&`").split("; ");
  return clauses.map((clause) => clause.charAt(0).toUpperCase() + clause.slice(1));
}

function rowOf(key: ConfigKey): string {
  const { default: defaultValue, description = "" } = key.schema;
  const sentences = sentencesOf(key.name === "members" ? membersInFile : description);
  if (defaultValue !== undefined) sentences.push(`Defaults to \`${JSON.stringify(defaultValue)}\``);
  const shortFlag = /^(--[\w-]+), /.exec(flagOf(key).flags)?.[1];
  if (shortFlag !== undefined) sentences.push(`Its flag is \`${shortFlag}\``);
  return `| \`${key.name}\` | ${sentences.join(". ")}. |\n`;
}

function tableOf(heading: string, keys: readonly ConfigKey[]): string {
  return `\n## ${heading}\n\n| Key | Description |\n| --- | --- |\n${keys.map(rowOf).join("")}`;
}

function listOf(page: (typeof otherPages)[number]): string {
  const names = configKeys.filter((key) => pageOf(key) === page).map(({ name }) => `\`${name}\``);
  return `\n[${page.title}](${page.file}) describes these keys: ${names.join(", ")}.\n`;
}

test("the page describes every key, or links to the page that does", async () => {
  const own = configKeys.filter((key) => pageOf(key) === undefined);
  const { top = [], nested = [] } = Object.groupBy(own, ({ path }) =>
    path.length === 1 ? "top" : "nested",
  );
  const parts = [
    introduction,
    tableOf("Top-level keys", top),
    tableOf("Addresses, adapters, TLS and logging", nested),
    "\n## Limits and tuning\n",
    ...otherPages.map(listOf),
    otherDefaults,
  ];
  await expect(parts.join("")).toMatchFileSnapshot(
    "../../../../docs/reference/configuration-keys.md",
  );
});

const limits = readReference("limits.md");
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
