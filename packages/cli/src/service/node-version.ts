// Checks the Node.js version at startup, so that a node doesn't start on an old version only to
// fail later.

const MIN_MAJOR = 26;

/** Must match `engines.node` in package.json. */
export const requiredNode: string = `>=${MIN_MAJOR}`;

/**
 * Returns an error message if Node.js is too old, or undefined if it's supported. Bun and Deno are
 * always accepted, because the Node.js version that they report is only the one they imitate.
 */
export function nodeVersionProblem(versions: { readonly node: string }): string | undefined {
  if ("bun" in versions || "deno" in versions) return undefined;
  if (Number.parseInt(versions.node) >= MIN_MAJOR) return undefined;
  return `running a node requires Node.js ${requiredNode}, but this is Node.js ${versions.node}`;
}
