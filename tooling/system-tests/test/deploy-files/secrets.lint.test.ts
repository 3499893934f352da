// Checks that Git ignores every secret file that a guide mentions, wherever a reader might put it.

import { execFileSync } from "node:child_process";
import { copyFileSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";

const templates = "packages/create-quorate/templates";
const guides = globSync(["docs/**/*.md", `${templates}/*/README.md`], { cwd: root });
const text = guides.map((path) => readFileSync(join(root, path), "utf8")).join("\n");
const secrets = [...new Set(text.match(/[\w-]*(\.(token|secret|key|creds|env)|-key\.pem)\b/g))];

test.each(["deploy/.gitignore", ...globSync(`${templates}/*/gitignore`, { cwd: root })])(
  "%s covers every secret",
  (path) => {
    const cwd = temporaryDirectory();
    copyFileSync(join(root, path), join(cwd, ".gitignore"));
    const git = (...args: readonly string[]) =>
      execFileSync("git", ["-c", "core.excludesFile=", ...args], { cwd, encoding: "utf8" });
    git("init", "--quiet");
    const files = secrets.flatMap((name) => [name, `nested/${name}`]);

    expect(secrets).toContain("archive.key");
    expect(
      git("check-ignore", "--", ...files)
        .trim()
        .split("\n"),
    ).toEqual(files);
  },
);
