// The changes of a branch are its commits and everything that is not committed yet.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { changesSince, mergeBase } from "../src/working-tree.ts";

/** Returns a repository in which the branch `work` has just left `main`. */
function repository() {
  const cwd = mkdtempSync(join(tmpdir(), "quorate-changes-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  // The user's configuration could require a signature or run hooks.
  const env = { ...process.env, GIT_CONFIG_GLOBAL: "/dev/null" };
  const author = ["-c", "user.name=Test", "-c", "user.email=test@example.org"];
  const git = (line: string) =>
    execFileSync("git", [...author, ...line.split(" ")], { cwd, env, stdio: "pipe" });
  const write = (path: string, text = path) => writeFileSync(join(cwd, path), text);
  const commit = (...paths: string[]) => {
    for (const path of paths) write(path);
    git("add --all");
    git("commit --message files");
  };
  const changes = (ref?: string) =>
    changesSince(cwd, mergeBase(cwd, ref)).map(({ path, isDeleted }) =>
      isDeleted ? `${path} (deleted)` : path,
    );
  git("init --initial-branch main");
  write(".gitignore", "ignored");
  commit("edited", "moved", "same");
  git("switch --create work");
  return { git, write, commit, changes };
}

test("committed, staged, unstaged and untracked files count, but ignored ones do not", () => {
  const { git, write, commit, changes } = repository();
  commit("committed");
  write("staged");
  git("add staged");
  write("edited", "again");
  write("untracked ä");
  write("ignored");
  expect(changes()).toEqual(["committed", "edited", "staged", "untracked ä"]);
});

test("a moved file counts in both places", () => {
  const { git, changes } = repository();
  git("mv moved there");
  expect(changes()).toEqual(["moved (deleted)", "there"]);
});

test("later commits of main do not count", () => {
  const { git, commit, changes } = repository();
  git("switch main");
  commit("theirs");
  git("switch work");
  expect(changes()).toEqual([]);
});

test("a given commit replaces main", () => {
  const { commit, changes } = repository();
  commit("first");
  commit("second");
  expect(changes("HEAD~1")).toEqual(["second"]);
});

test("a clone without a local main uses that of its origin", () => {
  const { git, commit, changes } = repository();
  git("update-ref refs/remotes/origin/main main");
  git("branch --delete main");
  commit("first");
  expect(changes()).toEqual(["first"]);
});

test("an unknown commit is refused with a remedy", () => {
  expect(() => repository().changes("gone")).toThrow(/"gone".*name another commit/);
});
