// Implements `pnpm pack-all`, which vendors packages from this clone into a new or existing
// project.
import { parseArgs } from "node:util";
import { reject, reportError } from "create-quorate/workspace";
import { isAdapter, projectFolder, readProject } from "./project.ts";
import { ours, select, withPeers } from "./selection.ts";
import { VENDOR, vendor } from "./vendor.ts";

const help = `Usage: pnpm pack-all FOLDER [--save-dev] [PACKAGE…]

Packs each PACKAGE and its dependencies into FOLDER/${VENDOR}, and adds them to
FOLDER/package.json. Any Quorate packages that the project already uses are updated too.
If it doesn't use any and you don't specify any, all of the packages are added.`;
const newProject = { private: true, type: "module" };

await main().catch(reportError);

async function main(): Promise<void> {
  const options = {
    help: { type: "boolean", short: "h" },
    "save-dev": { type: "boolean", short: "D" },
  } as const;
  const { values, positionals } = parseArgs({ allowPositionals: true, options });
  if (values.help === true) {
    console.log(help);
    return;
  }
  const [path, ...added] = positionals;
  if (path === undefined || ours.has(path)) reject("No project directory was specified.", help);
  const folder = projectFolder(path);
  let project = readProject(folder) ?? newProject;
  const isDev = values["save-dev"] === true;
  if (isAdapter(project)) project = withPeers(project, isDev ? [] : added);
  const wanted = select(project, added, { isDev });
  const selection = wanted.size > 0 ? wanted : select(project, [...ours.keys()]);

  await vendor(folder, project, selection);

  console.log(
    `Packed into ${VENDOR}. Next, install the packages with npm or pnpm:\n\n  cd ${path}\n  ` +
      "npm install",
  );
}
