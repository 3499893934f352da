// Scales the search tests according to QUORATE_DEPTH, which can be "normal", "deep" or "deepest".

type Sizes<Size> = {
  /** The size for `test:search`, which every change has to pass. */
  readonly normal: Size;
  /** The size for `test:deep`. Defaults to `normal`. */
  readonly deep?: Size;
  /** The size for runs that last several hours. Defaults to `deep`. */
  readonly deepest?: Size;
};

/** Returns the size for the current depth. Throws if QUORATE_DEPTH is invalid. */
export function byDepth<Size>({ normal, deep = normal, deepest = deep }: Sizes<Size>): Size {
  const depth = process.env["QUORATE_DEPTH"] || "normal";
  if (depth === "normal") return normal;
  if (depth === "deep") return deep;
  if (depth === "deepest") return deepest;
  throw new Error(`QUORATE_DEPTH is "${depth}". Set it to "normal", "deep" or "deepest".`);
}
