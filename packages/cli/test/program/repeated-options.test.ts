// An option that takes one value is refused if it's repeated, rather than keeping the last value.

import { expect, test } from "vitest";
import type { CommandContext } from "../../src/index.ts";
import { runProgram, sampleProgram } from "../support/run.ts";

const env = { QUORATE_ENDPOINTS: "127.0.0.1:1", QUORATE_DATABASE: "app.db" };

function commands(cli: Pick<CommandContext<never>, "program" | "print">): void {
  cli.program
    .command("orders")
    .command("ship")
    .option("-t, --to <city>")
    .option("--count <n>", "", parseInt)
    .option("--note [text]")
    .option("--sizes <list>", "", (text) => text.split(","))
    .option("--item <name>", "", (item, items: string[] | undefined) => [...(items ?? []), item])
    .option("--tag <name>", "", (tag, tags: Set<string>) => tags.add(tag), new Set<string>())
    .option("--box <names...>")
    .option("--fast")
    .action((flags) => cli.print({}, JSON.stringify({ ...flags, tag: [...flags.tag] })));
}

const run = (line: string) => runProgram({ ...sampleProgram, commands }, line.split(" "), { env });

test.each([
  ["token create a --role read --prefix a/ --role write --prefix b/", "--role"],
  ["--endpoints 127.0.0.1:1 status --endpoints=127.0.0.1:1", "--endpoints"],
  ["token create a --role read -o json --output text", "--output"],
  ["start --peers a:1,b:1 --peers c:1,d:1,e:1", "--peers"],
  ["start --storage file --storage-type sqlite", "--storage-type"],
  ["start --raft-election-timeout-ms 1,2 --raft-election-timeout-ms 3,4", "timeout-ms"],
  ["orders ship -t Oslo --to Rome", "--to"],
  ["orders ship --count 10 --count 10", "--count"],
  ["orders ship --note a --note", "--note"],
  ["orders ship --sizes s --sizes m,l", "--sizes"],
])("`%s` is refused", async (line, option) => {
  expect(await run(line)).toMatchObject({
    exitCode: 2,
    stdout: "",
    stderr: expect.stringContaining(`${option}\` can only be given once`),
  });
});

test("`lock` refuses a wait that's given under both of its names", async () => {
  const { name, version } = sampleProgram;
  const argv = "lock --timeout 1 --wait 2 a true".split(" ");
  const { stderr } = await runProgram({ name, version }, argv);
  expect(stderr).toContain("cannot be used with");
});

test("switches, and options that collect their values, can be repeated", async () => {
  const { stdout } = await run(
    "orders ship --fast --fast --item a --item a --item b --tag a --tag b --box a --box b",
  );
  const both = ["a", "b"];
  expect(JSON.parse(stdout)).toEqual({ fast: true, item: ["a", ...both], tag: both, box: both });
  expect(await run("start --members a=h:1,h:2 --members b=h:3,h:4")).toMatchObject({ exitCode: 0 });
});
