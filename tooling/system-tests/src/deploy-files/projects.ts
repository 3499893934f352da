// The folders that users deploy: a copy of `deploy`, and the generated applications. They get the
// packages of the working tree, as docs/install.md describes.
import { cpSync, existsSync } from "node:fs";
import { resolve } from "node:path";
import { root } from "@quorate/repo/workspace";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { onTestFinished } from "vitest";
import { Shell, type Variables } from "./shell.ts";

type Template = "app" | "sqlite";
export type Kind = "service" | Template;

/** Resolves with a shell in a new copy of the project. Each project is packed only once. */
export async function copyProject(kind: Kind, variables: Variables = {}): Promise<Shell> {
  const folder = temporaryFolder(kind);
  onTestFinished(() => folder[Symbol.dispose]());
  const shell = new Shell(folder.path, variables);
  const packed = resolve(process.env["QUORATE_TEST_PROJECTS"] ?? "", kind);
  if (existsSync(packed)) {
    cpSync(packed, folder.path, { recursive: true });
    return shell;
  }
  await (kind === "service" ? packService(shell) : generate(shell, kind));
  cpSync(folder.path, packed, { recursive: true });
  return shell;
}

/** Resolves with the name of the image. Later builds of the project reuse its layers. */
export async function buildImage(shell: Shell, kind: Kind): Promise<string> {
  const image = `quorate-test-${kind}:0.1.0`;
  await shell.run(`docker build --build-arg VERSION=0.1.0 --tag ${image} .`);
  return image;
}

export function allowFirstStart(shell: Shell, configFile: string): void {
  shell.replace(configFile, "2000-01-01T00:00Z", new Date(Date.now() + 7_200_000).toISOString());
}

export function readmeOf(template: Template): string {
  return `packages/create-quorate/templates/${template}/README.md`;
}

async function packService(shell: Shell): Promise<void> {
  const clone = shell.in(root, { FOLDER: shell.folder });
  // The ignored files are the keys and the data of a user who has followed a guide in the clone.
  await clone.in("deploy").run(`
    git ls-files --cached --others --exclude-standard | xargs cp --parents -t "$FOLDER"`);
  await clone.run('pnpm pack-all "$FOLDER" @quorate/counter @quorate/archive-s3');
  shell.replace("Dockerfile", "RUN npm", "COPY vendor/quorate vendor/quorate\nRUN npm");
  shell.replace("Dockerfile", /"@quorate\/counter.*\n.*archive-s3.*"/, "./vendor/quorate/*.tgz");
}

async function generate(shell: Shell, template: Template): Promise<void> {
  const clone = shell.in(root, { FOLDER: shell.folder });
  await clone.run(`pnpm create-quorate "$FOLDER" --template ${template} --name seats`);
  await clone.run('pnpm pack-all "$FOLDER" @quorate/archive-s3');
  await shell.run("npm install --package-lock-only");
}
