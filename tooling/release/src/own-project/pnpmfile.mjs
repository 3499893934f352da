// A `pnpm pack` hook that turns dependencies between Quorate packages into optional peer
// dependencies.
//
// Package managers would try to fetch a regular dependency from the registry. An optional peer is
// only ever resolved from the project, which lists the vendored tarballs, so there's no need for
// overrides.

export const hooks = { beforePacking };

function beforePacking(manifest) {
  const peerDependencies = { ...manifest.peerDependencies };
  const peerDependenciesMeta = { ...manifest.peerDependenciesMeta };
  for (const ranges of [manifest.dependencies, manifest.optionalDependencies, peerDependencies]) {
    for (const name of Object.keys(ranges ?? {})) {
      if (name !== "quorate" && !name.startsWith("@quorate/")) continue;
      delete ranges[name];
      // All the tarballs come from the same commit, so a stricter range would only cause conflicts
      // while they're being updated.
      peerDependencies[name] = "*";
      peerDependenciesMeta[name] = { optional: true };
    }
  }
  return { ...manifest, peerDependencies, peerDependenciesMeta };
}
