// Runs the programs of the repository's README with the scripts that it names. The tests of the
// demo run its curl lines, and the rehearsal of a release runs `pack-all` and `create-quorate`.
import { execFile } from "node:child_process";
import {
  cpSync,
  globSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { findFreePorts } from "@quorate/testkit/ports";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { beforeEach, expect, test } from "vitest";

const root = join(import.meta.dirname, "../..");
const read = (path: string) => readFileSync(join(root, path), "utf8");
const readme = read("README.md");
const { scripts, packageManager } = JSON.parse(read("package.json"));
const pnpm = `npx -y ${packageManager}`;
const commands = readme.match(/npx [^`\n]+/g) ?? [];

const programs = [
  { file: "examples/embed.ts", shownIn: "README.md", prints: ["2\n4\n6", "2\n4\n6"] },
  {
    file: "examples/poll.ts",
    shownIn: "packages/quorate/README.md",
    prints: ["1\n2\n3", "4\n5\n6"],
  },
  {
    file: "examples/sqlite.ts",
    shownIn: "packages/sqlite/README.md",
    prints: ["[ { id: 1, item: 'tea' } ]", "[ { id: 2, item: 'tea' } ]"],
  },
];

const otherPrograms = [
  { file: "examples/own-state.ts", prints: ["1\n1", "2\n2"] },
  { file: "examples/one-lock.ts", prints: ["undefined", "undefined"] },
];

/** A partial copy of the repository, so that the commands write nothing into the real one. */
let clone = "";
beforeEach(() => {
  clone = mkdtempSync(join(tmpdir(), "quorate-readme-"));
  for (const path of globSync("examples/*.{ts,json}", { cwd: root })) {
    cpSync(join(root, path), join(clone, path));
  }
  for (const path of ["node_modules", "packages", "tooling", "examples/node_modules"]) {
    symlinkSync(join(root, path), join(clone, path));
  }
  return () => rmSync(clone, { recursive: true });
});

test.each(programs)("$shownIn shows $file without its opening comment", ({ file, shownIn }) => {
  expect(blocksOf(read(shownIn), "ts")).toContain(read(file).replace(/^.*?\n\n/s, ""));
  expect(read(shownIn)).toContain(file);
});

test("the Raft library's README starts with the README's only program", () => {
  expect(blocksOf(readme, "ts")).toEqual([blocksOf(read("packages/raft/README.md"), "ts")[0]]);
});

test("every command calls a script of the workspace with its version of pnpm", () => {
  const known = Object.keys(scripts).map((name) => `${pnpm} ${name} `);
  expect(commands.filter((line) => !known.some((each) => `${line} `.startsWith(each)))).toEqual([]);
});

test("the programs run in one clone, and keep their data over a restart", async () => {
  for (const { file, prints } of [...programs, ...otherPrograms]) {
    writeFileSync(join(clone, file), await withFreePorts(read(file)));
    const first = await run(`${pnpm} example ${file}`);
    const second = await run(`${pnpm} example ${file}`);
    expect({ file, prints: [first, second] }).toEqual({ file, prints });
  }
});

test("with the README's changes, its first program runs over TCP, and then over NATS", async () => {
  await using broker = await NatsServer.start();
  const file = "examples/embed.ts";
  const [toTcp = "", toNats = ""] = blocksOf(readme, "diff");
  const overTcp = await withFreePorts(applyDiff(read(file), toTcp));
  const overNats = applyDiff(overTcp, toNats).replace("nats://127.0.0.1:4222", broker.url);
  expect(overTcp).toContain("transport = tcp(");
  expect(overNats).toContain("transport = nats(");
  for (const program of [overTcp, overNats]) {
    writeFileSync(join(clone, file), program);
    expect(await run(`${pnpm} example ${file}`)).toBe("2\n4\n6");
  }
});

async function withFreePorts(program: string): Promise<string> {
  const ports = [...(await findFreePorts(3))];
  return program.replaceAll(/:710\d/g, () => `:${ports.pop()}`);
}

function blocksOf(markdown: string, language: string): readonly string[] {
  return markdown.match(new RegExp(`(?<=^\`\`\`${language}\n).*?(?=^\`\`\`$)`, "gms")) ?? [];
}

/** Runs a script as pnpm does, but installs nothing. Resolves with its output. */
async function run(command: string): Promise<string> {
  const [name = "", ...args] = command.replace(`${pnpm} `, "").split(" ");
  const env = { ...process.env, NO_COLOR: "1" };
  const line = [scripts[name].replace("pnpm install >&2 && ", ""), ...args].join(" ");
  const { stdout } = await promisify(execFile)("sh", ["-c", line], { cwd: clone, env });
  return stdout.trim();
}

/** Each paragraph of `diff` replaces its lines with "-" by its lines with "+". */
function applyDiff(source: string, diff: string): string {
  let changed = source;
  for (const hunk of diff.split("\n\n")) {
    const removed = hunk.match(/(?<=^-).*/gm) ?? [];
    const added = hunk.match(/(?<=^\+).*/gm) ?? [];
    expect(changed).toContain(removed.join("\n"));
    changed = changed.replace(removed.join("\n"), added.join("\n"));
  }
  return changed;
}
