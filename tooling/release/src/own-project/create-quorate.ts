// Implements `pnpm create-quorate`, which works like `npm create quorate` but uses the packages
// from this clone.
import { appendFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { createPackage, type NewPackage, reportError, runCommand } from "create-quorate/workspace";
import { parse } from "yaml";
import { type Project, projectFolder, writeProject } from "./project.ts";
import { ours, select } from "./selection.ts";
import { VENDOR, vendor } from "./vendor.ts";

const readmeSection = `
## Add or update Quorate packages

The packages in \`${VENDOR}\` were built from a clone of Quorate, and you should commit them
with your project. To add another one, don't use \`npm install @quorate/NAME\`. Instead, run
\`pnpm pack-all THIS_FOLDER @quorate/NAME\` in the clone, and then \`npm install\` here. This also
updates your other Quorate packages to match the clone.

If a guide installs a package with \`--save-dev\`, pass the same flag to \`pack-all\`. Otherwise,
everyone who uses your package will have to install that dependency too. For example, run
\`pnpm pack-all THIS_FOLDER --save-dev @quorate/cli @quorate/counter\`.
`;

await runCommand(create).catch(reportError);

async function create(wanted: NewPackage): Promise<void> {
  const folder = projectFolder(wanted.folder);
  createPackage({ ...wanted, folder });
  appendFileSync(join(folder, "README.md"), readmeSection);
  const project = readWithOrdinaryRanges(folder);
  const selection = select(project, []);
  copyVendorInDockerfile(folder);
  // Write package.json first, so that `pack-all` can finish setting up the project if the build is
  // interrupted.
  writeProject(folder, project);
  await vendor(folder, project, selection);
}

/**
 * Reads package.json, replacing `workspace:` and `catalog:` ranges with ordinary ones as a release
 * would.
 */
function readWithOrdinaryRanges(folder: string): Project {
  const { catalog } = parse(readFileSync(join(root, "pnpm-workspace.yaml"), "utf8"));
  return JSON.parse(readFileSync(join(folder, "package.json"), "utf8"), (name, value) => {
    if (value === "catalog:") return catalog[name];
    if (value === "workspace:^") return `^${ours.get(name)?.version}`;
    return value;
  });
}

/** Does nothing for adapter projects, which don't have a Dockerfile. */
function copyVendorInDockerfile(folder: string): void {
  const path = join(folder, "Dockerfile");
  if (!existsSync(path)) return;
  const text = readFileSync(path, "utf8");
  writeFileSync(path, text.replace("RUN npm ci", `COPY ${VENDOR} ${VENDOR}\nRUN npm ci`));
}
