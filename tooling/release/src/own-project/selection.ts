// Decides which of our packages a project needs, and where its package.json lists them.
import { type Manifest, publishedPackages } from "@quorate/repo/workspace";
import { reject } from "create-quorate/workspace";
import { isAdapter, type Project } from "./project.ts";

/** Our published packages, by name. */
export const ours: ReadonlyMap<string, Manifest> = new Map(
  publishedPackages().map(({ manifest }) => [manifest.name, manifest]),
);

/** A package that several fields need goes into the first, so that production has it too. */
const fields = ["dependencies", "optionalDependencies", "devDependencies"] as const;

/** The field of package.json for each package. */
export type Selection = ReadonlyMap<string, (typeof fields)[number]>;

/** Selects the `added` packages, those that the project lists, and all that these depend on. */
export function select(
  project: Project,
  added: readonly string[],
  { isDev = false } = {},
): Selection {
  if (isAdapter(project)) {
    // A path in another field would break the installation of the published adapter.
    const listed = [...fields, "peerDependencies" as const].map((field) => project[field]);
    const names = withDependencies([...added, ...listed.flatMap(ourNamesIn)]);
    return new Map([...names].map((name) => [name, "devDependencies"]));
  }
  const selection = new Map<string, (typeof fields)[number]>();
  const fieldOfAdded = isDev ? "devDependencies" : "dependencies";
  for (const field of fields) {
    const listed = ourNamesIn(project[field]);
    const names = field === fieldOfAdded ? [...added, ...listed] : listed;
    for (const name of withDependencies(names)) {
      if (!selection.has(name)) selection.set(name, field);
    }
  }
  return selection;
}

/** Adds peer ranges to an adapter, for the `added` packages and for its `dependencies` on ours. */
export function withPeers(adapter: Project, added: readonly string[]): Project {
  const listed = ourNamesIn({ ...adapter.dependencies, ...adapter.optionalDependencies });
  const peerDependencies = { ...adapter.peerDependencies };
  for (const name of [...added, ...listed]) {
    peerDependencies[name] ??= `^${ours.get(name)?.version}`;
  }
  return { ...adapter, peerDependencies };
}

/** Returns the project with each selected package in its field, as a dependency on its file. */
export function withFiles(
  project: Project,
  selection: Selection,
  files: ReadonlyMap<string, string>,
): Project {
  const changed = { ...project };
  for (const field of fields) {
    const entries = Object.entries(project[field] ?? {}).filter(([name]) => !selection.has(name));
    for (const [name, file] of files) {
      if (selection.get(name) === field) entries.push([name, `file:${file}`]);
    }
    entries.sort(([a], [b]) => a.localeCompare(b, "en"));
    if (entries.length > 0 || field in project) changed[field] = Object.fromEntries(entries);
  }
  return changed;
}

function withDependencies(names: readonly string[]): ReadonlySet<string> {
  const needed = new Set(names);
  // The loop also visits the names that it adds.
  for (const name of needed) {
    const manifest = ours.get(name);
    if (manifest === undefined) {
      reject(
        `This clone has no package "${name}".`,
        "Remove it from the command or from package.json, and install other libraries with npm. " +
          `The packages are: ${[...ours.keys()].join(", ")}.`,
      );
    }
    const ranges = { ...manifest.dependencies, ...manifest.optionalDependencies };
    for (const dependency of ourNamesIn(ranges)) needed.add(dependency);
  }
  return needed;
}

function ourNamesIn(ranges: Manifest["dependencies"] = {}): readonly string[] {
  return Object.keys(ranges).filter((name) => ours.has(name) || name.startsWith("@quorate/"));
}
