// Prepares the projects that users deploy: a copy of the `deploy` directory, or an application
// generated from a template. Each one uses packages from the working tree, as described in
// docs/install.md.
import { cpSync, existsSync } from "node:fs";
import { resolve } from "node:path";
import { root } from "@quorate/repo/workspace";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { onTestFinished } from "vitest";
import { Shell, type Variables } from "./shell.ts";

type Template = "app" | "sqlite";
export type Kind = "service" | Template;

/** Returns a shell in a fresh copy of the project. Each project is packed once and then cached. */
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

/** Builds the project's image and returns its name. Later builds reuse the cached layers. */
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
  // Skip files that Git ignores, since they may be the keys and data of someone who followed a
  // guide in this clone.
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
  await shell.run("npm install --package-lock-only age-encryption");
}
