// The size of searches. QUORATE_DEPTH selects it for all of them: "normal", "deep" or "deepest".

type Sizes<Size> = {
  /** For `test:search`, which every change must pass. */
  readonly normal: Size;
  /** For `test:deep`. Default: `normal`. */
  readonly deep?: Size;
  /** For runs of several hours. Default: `deep`. */
  readonly deepest?: Size;
};

/** Returns the size for the depth of this run. Throws if QUORATE_DEPTH names no depth. */
export function byDepth<Size>({ normal, deep = normal, deepest = deep }: Sizes<Size>): Size {
  const depth = process.env["QUORATE_DEPTH"] || "normal";
  if (depth === "normal") return normal;
  if (depth === "deep") return deep;
  if (depth === "deepest") return deepest;
  throw new Error(`QUORATE_DEPTH is "${depth}". Set it to "normal", "deep" or "deepest".`);
}
