// A hook of `pnpm pack`: turns the dependencies between our packages into optional peers.
//
// A package manager would look for a dependency in the registry. It takes an optional peer only
// from the project, which lists our files. So no package manager needs overrides.

export const hooks = { beforePacking };

function beforePacking(manifest) {
  const peerDependencies = { ...manifest.peerDependencies };
  const peerDependenciesMeta = { ...manifest.peerDependenciesMeta };
  for (const ranges of [manifest.dependencies, manifest.optionalDependencies, peerDependencies]) {
    for (const name of Object.keys(ranges ?? {})) {
      if (name !== "quorate" && !name.startsWith("@quorate/")) continue;
      delete ranges[name];
      // All files come from one commit. A range could only conflict while they are replaced.
      peerDependencies[name] = "*";
      peerDependenciesMeta[name] = { optional: true };
    }
  }
  return { ...manifest, peerDependencies, peerDependenciesMeta };
}
