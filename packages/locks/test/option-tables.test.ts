// The guide says what each option of each scheduler means on several instances. This test fails if
// a new version of a scheduler adds an option that the guide does not list.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

const read = (path: string) => readFileSync(new URL(`../${path}`, import.meta.url), "utf8");
const nest = (file: string) => read(`node_modules/@nestjs/schedule/dist/${file}.d.ts`);

/** Returns the names of the members of a declaration. */
function membersOf(declarations: string, head: string): string[] {
  const body = declarations.slice(declarations.indexOf(head)).split(/^\}/m)[0] ?? "";
  return Array.from(body.matchAll(/^\s+(\w+)\??:/gm), ([, member = ""]) => member);
}

/** Returns the names in the first column of the table below a heading. */
function documentedIn(heading: string): string[] {
  const section =
    read("../../docs/locks/schedulers.md").split(`\n### ${heading}\n`)[1]?.split("\n#")[0] ?? "";
  const cells = Array.from(section.matchAll(/^\|([^|]+)\|/gm), ([, cell]) => cell).join();
  return Array.from(cells.matchAll(/`@?(\w+)`/g), ([, option = ""]) => option.toLowerCase());
}

test.each([
  ["node-cron", membersOf(read("node_modules/node-cron/dist/node-cron.d.ts"), "type TaskOptions")],
  ["Croner", membersOf(read("node_modules/croner/dist/croner.d.ts"), "interface CronOptions")],
  [
    "NestJS",
    [
      ...membersOf(nest("decorators/cron.decorator"), "type CronOptions"),
      ...membersOf(nest("interfaces/schedule-module-options.interface"), "ScheduleModuleOptions"),
      ...Array.from(
        nest("decorators/index").matchAll(/(\w+)\.decorator/g),
        ([, name = ""]) => name,
      ),
    ],
  ],
])("the table for %s lists exactly its options", (heading, options) => {
  const declared = options.map((option) => option.toLowerCase());
  expect(declared.length).toBeGreaterThan(10);
  expect(new Set(documentedIn(heading))).toEqual(new Set(declared));
});
