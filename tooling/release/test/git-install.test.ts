// Quick checks for installing from a Git URL. The release rehearsal's `git` stage does a real one.
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Manifest, root } from "@quorate/repo/workspace";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";

const manifest: Manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
const scripts = join(root, "tooling/release/git-install");

/** Copies the scripts, and links to one command in the same way as npm. */
function installed(): { readonly built: string; readonly command: string } {
  const folder = join(temporaryDirectory(), "with spaces");
  cpSync(scripts, join(folder, "package"), { recursive: true });
  symlinkSync("package/quorate-counter", join(folder, "command"));
  return { built: join(folder, "package/built"), command: join(folder, "command") };
}

test("the root package doesn't have any dependencies for npm to download", () => {
  const { dependencies, optionalDependencies, devDependencies } = manifest;
  expect({ ...dependencies, ...optionalDependencies, ...devDependencies }).toEqual({});
});

test("the `prepare` script leaves an ordinary clone alone", () => {
  const cwd = temporaryDirectory();
  mkdirSync(join(cwd, "node_modules"));

  const { status } = spawnSync("sh", [join(scripts, "prepare.sh")], { cwd });

  expect(status).toBe(0);
  expect(readdirSync(cwd)).toEqual(["node_modules"]);
});

test("a command becomes the Node.js process, so that signals reach it", () => {
  const { built, command } = installed();
  const dist = join(built, "node_modules/@quorate/counter/dist");
  mkdirSync(dist, { recursive: true });
  writeFileSync(join(dist, "bin.js"), "console.log(`${process.pid} ${process.argv.slice(2)}`);");

  const { pid, stdout } = spawnSync(command, ["a b", "c"], { encoding: "utf8" });

  expect(stdout).toBe(`${pid} a b,c\n`);
});

test("the `postinstall` script unpacks the commands, and can be run again", () => {
  const { built, command } = installed();
  const cwd = temporaryDirectory();
  const dist = join(cwd, "node_modules/@quorate/counter/dist");
  mkdirSync(dist, { recursive: true });
  writeFileSync(join(dist, "bin.js"), "console.log('started');");
  execFileSync("tar", ["-cf", `${built}.tar`, "node_modules"], { cwd });

  execFileSync("sh", [join(built, "../unpack.sh")]);
  execFileSync("sh", [join(built, "../unpack.sh")]);

  expect(execFileSync(command, { encoding: "utf8" })).toBe("started\n");
});

test("a command that wasn't built explains how to install it", () => {
  const { status, stderr } = spawnSync(installed().command, { encoding: "utf8" });

  expect(status).toBe(1);
  expect(stderr).toContain("allow its install scripts to run");
});
