// Checks the Node.js version at startup, so that a node doesn't start on an old version only to
// fail later.

/**
 * Must match `engines.node` in package.json. This is the oldest version that the SQLite storage
 * supports.
 */
export const requiredNode = ">=22.13";

/**
 * Returns an error message if the `found` Node.js version is too old, or undefined if it's
 * supported.
 */
export function nodeVersionProblem(
  found: string,
  wanted: string = requiredNode,
): string | undefined {
  const [foundMajor = 0, foundMinor = 0] = found.split(".").map(Number);
  const [major = 0, minor = 0] = wanted.replace(/^\D+/, "").split(".").map(Number);
  if (foundMajor > major || (foundMajor === major && foundMinor >= minor)) return undefined;
  return `running a node requires Node.js ${wanted}, but this is Node.js ${found}`;
}
