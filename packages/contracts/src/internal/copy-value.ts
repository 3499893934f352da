// Deep-copies values passed between callers and a state machine that doesn't use `zeroCopy`.
// Results are often part of the state, so a caller that sorted or otherwise mutated one would make
// that node diverge from the others.
//
// We can't use `structuredClone` because it throws on functions and changes the type of `Buffer`s
// and class instances.

/**
 * Deep-copies typed arrays, array buffers, dates, arrays, maps, sets and plain objects. Any other
 * object or function is shared with the original and reported to `onShared`.
 */
export function copyValue<Value>(value: Value, onShared?: (part: object) => void): Value {
  if (!isReference(value)) return value;
  const copies = new Map<object, object>();
  const copyOf = (original: unknown): unknown => {
    if (!isReference(original)) return original;
    const copy = copies.get(original) ?? copyShallowly(original);
    if (copy === original) onShared?.(original);
    else copies.set(original, copy);
    return copy;
  };
  const root = copyOf(value);
  // Map iteration also visits entries added along the way, so this loop reaches every nested value.
  // Recursion could overflow the stack on deeply nested data.
  for (const copy of copies.values()) replaceParts(copy, copyOf);
  // The cast is safe because a copy always has the same type as the original.
  return root as Value;
}

function isReference(value: unknown): value is object {
  return typeof value === "function" || (typeof value === "object" && value !== null);
}

function copyShallowly(original: object): object {
  if (ArrayBuffer.isView(original) && "length" in original) {
    // Call the generic typed array `slice`, because `Buffer` overrides it with a version that
    // doesn't copy.
    return Uint8Array.prototype.slice.call(original);
  }
  const prototype = Object.getPrototypeOf(original);
  if (prototype === Object.prototype) return { ...original };
  if (prototype === null) return Object.assign(Object.create(null), original);
  if (Array.isArray(original) && prototype === Array.prototype) return original.slice();
  // The casts below are safe because the built-in class name identifies the type.
  switch (builtInClassOf(original)) {
    case "Object":
      return { ...original };
    case "Array":
      return [...(original as unknown[])];
    case "Map":
      return new Map(original as Map<unknown, unknown>);
    case "Set":
      return new Set(original as Set<unknown>);
    case "Date":
      return new Date(original as Date);
    case "ArrayBuffer":
      return (original as ArrayBuffer).slice(0);
    case undefined:
    default:
      return original;
  }
}

/**
 * Returns the name of a value's built-in class, or undefined for subclasses and user-defined
 * classes. Comparing prototypes wouldn't recognize plain data from another realm, such as the
 * result of `structuredClone` under Jest.
 */
function builtInClassOf(value: object): string | undefined {
  const prototype = Object.getPrototypeOf(value);
  if (!Object.hasOwn(prototype, "constructor")) return undefined;
  const { name } = prototype.constructor;
  return Object.prototype.toString.call(value) === `[object ${name}]` ? name : undefined;
}

function replaceParts(copy: object, copyOf: (part: unknown) => unknown): void {
  if (copy instanceof Map) {
    const entries = [...copy];
    copy.clear();
    for (const [key, part] of entries) copy.set(copyOf(key), copyOf(part));
  } else if (copy instanceof Set) {
    const parts = [...copy];
    copy.clear();
    for (const part of parts) copy.add(copyOf(part));
  } else if (!ArrayBuffer.isView(copy)) {
    for (const key of Reflect.ownKeys(copy)) {
      const part = Reflect.get(copy, key);
      if (isReference(part)) Reflect.set(copy, key, copyOf(part));
    }
  }
}
