// Refuses to start a cluster node on a version of Node.js on which it would fail later.

/** The same as `engines.node` in package.json. The SQLite storage sets this minimum. */
export const requiredNode = ">=22.13";

/** Returns why the version `found` of Node.js is too old, or undefined if it is new enough. */
export function nodeVersionProblem(
  found: string,
  wanted: string = requiredNode,
): string | undefined {
  const [foundMajor = 0, foundMinor = 0] = found.split(".").map(Number);
  const [major = 0, minor = 0] = wanted.replace(/^\D+/, "").split(".").map(Number);
  if (foundMajor > major || (foundMajor === major && foundMinor >= minor)) return undefined;
  return `a cluster node requires Node ${wanted}, but this is Node ${found}`;
}
