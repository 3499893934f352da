// Copies the values that pass between a caller and a state machine without `zeroCopy`. A result is
// often a part of the state. A caller that sorted or filled it would change the state of one node.
//
// `structuredClone` does not fit: it throws at a function, and turns a `Buffer` or an instance of a
// class into something else.

/**
 * Copies typed arrays, array buffers, dates, arrays, maps, sets and plain objects. Passes on every
 * other object or function, and reports it to `onShared`.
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
  // The loop also visits the copies that it adds. Recursion would overflow at a deep value.
  for (const copy of copies.values()) replaceParts(copy, copyOf);
  // A copy has the type of its original.
  return root as Value;
}

function isReference(value: unknown): value is object {
  return typeof value === "function" || (typeof value === "object" && value !== null);
}

function copyShallowly(original: object): object {
  if (ArrayBuffer.isView(original) && "length" in original) {
    // All typed arrays share this method. A `Buffer` replaces it with one that does not copy.
    return Uint8Array.prototype.slice.call(original);
  }
  const prototype = Object.getPrototypeOf(original);
  if (prototype === Object.prototype) return { ...original };
  if (prototype === null) return Object.assign(Object.create(null), original);
  if (Array.isArray(original) && prototype === Array.prototype) return original.slice();
  // The name of a built-in class tells the type.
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
 * Returns undefined for a subclass or a user's class. A comparison of prototypes would miss the
 * plain data of another realm, such as a result of `structuredClone` under Jest.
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
