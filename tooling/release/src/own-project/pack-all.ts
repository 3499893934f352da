// Implements `pnpm pack-all`, which vendors packages from this clone into a new or existing
// project.
import { parseArgs } from "node:util";
import { reject, reportError } from "create-quorate/workspace";
import {
  hasOwnNode,
  hostVersion,
  isTooOld,
  libatomicAdvice,
  nodePackage,
  withOwnNode,
} from "./host-node.ts";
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
  const existing = readProject(folder);
  let project = existing ?? newProject;
  const isDev = values["save-dev"] === true;
  if (isAdapter(project)) project = withPeers(project, isDev ? [] : added);
  const wanted = select(project, added, { isDev });
  const selection = wanted.size > 0 ? wanted : select(project, [...ours.keys()]);

  const needsNode = !hasOwnNode(project) && isTooOld(hostVersion(), selection);
  if (needsNode && existing === undefined) project = withOwnNode(folder, project);
  await vendor(folder, project, selection);

  console.log(
    `Packed into ${VENDOR}. Next, install the packages with npm or pnpm:\n\n  cd ${path}\n  ` +
      "npm install",
  );
  // Switching Node.js versions could break an existing project, so leave that decision to the user.
  if (needsNode && existing !== undefined) {
    const flag = isAdapter(existing) ? "--save-dev" : "--save-optional";
    console.log(
      "\nYour version of Node.js is too old for these packages. Either upgrade it, or install " +
        "a copy\nin the project with this command and add node_modules/.bin to your PATH:\n\n  " +
        `npm install ${flag} "${nodePackage.name}@${nodePackage.range}"${libatomicAdvice()}`,
    );
  }
}
