// The program behind `pnpm create-quorate`: `npm create quorate` with the packages of this clone.
import { appendFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { createPackage, type NewPackage, reportError, runCommand } from "create-quorate/workspace";
import { parse } from "yaml";
import { hostVersion, isTooOld, nodePackage, withOwnNode } from "./host-node.ts";
import { type Project, projectFolder, writeProject } from "./project.ts";
import { ours, select } from "./selection.ts";
import { VENDOR, vendor } from "./vendor.ts";

const readmeSection = `
## Add or update a package of Quorate

The packages in \`${VENDOR}\` come from a clone of Quorate. Commit them. Instead of
\`npm install @quorate/NAME\`, run \`pnpm pack-all THIS_FOLDER @quorate/NAME\` in a clone, and then
\`npm install\` here. That also updates the other packages to the state of the clone.

Keep \`--save-dev\` where a guide has it, or the users of your package must install those packages
too: \`pnpm pack-all THIS_FOLDER --save-dev @quorate/cli @quorate/counter\`.
`;

await runCommand(create).catch(reportError);

async function create(wanted: NewPackage): Promise<void> {
  const folder = projectFolder(wanted.folder);
  createPackage({ ...wanted, folder });
  appendFileSync(join(folder, "README.md"), readmeSection);
  let project = readWithOrdinaryRanges(folder);
  const selection = select(project, []);
  editDockerfile(folder, "RUN npm ci", `COPY ${VENDOR} ${VENDOR}\nRUN npm ci`);
  if (isTooOld(hostVersion(), selection)) {
    project = withOwnNode(folder, project);
    // The image has a Node already.
    const prune = "npm pkg delete devDependencies";
    editDockerfile(folder, prune, `${prune} optionalDependencies.${nodePackage.name}`);
  }
  // If the build is interrupted, `pack-all` can complete this project.
  writeProject(folder, project);
  await vendor(folder, project, selection);
}

/** Replaces the ranges that mean something only in this workspace, as a release does. */
function readWithOrdinaryRanges(folder: string): Project {
  const { catalog } = parse(readFileSync(join(root, "pnpm-workspace.yaml"), "utf8"));
  return JSON.parse(readFileSync(join(folder, "package.json"), "utf8"), (name, value) => {
    if (value === "catalog:") return catalog[name];
    if (value === "workspace:^") return `^${ours.get(name)?.version}`;
    return value;
  });
}

/** Does nothing for an adapter, which has no image. */
function editDockerfile(folder: string, before: string, after: string): void {
  const path = join(folder, "Dockerfile");
  if (existsSync(path)) writeFileSync(path, readFileSync(path, "utf8").replace(before, after));
}
