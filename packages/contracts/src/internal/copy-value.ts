// Copies the values that pass between a caller and a state machine without `zeroCopy`. A result is
// often a part of the state. A caller that sorted or filled it would change the state of one node.
//
// `structuredClone` does not fit: it throws at a function, and turns a `Buffer` or an instance of a
// class into something else.

/** Copies typed arrays, dates, arrays, maps, sets and plain objects, and passes on all else. */
export function copyValue<Value>(value: Value): Value {
  if (typeof value !== "object") return value;
  const copies = new Map<object, object>();
  const copyOf = (original: unknown): unknown => {
    if (typeof original !== "object" || original === null) return original;
    const copy = copies.get(original) ?? copyShallowly(original);
    if (copy !== original) copies.set(original, copy);
    return copy;
  };
  const root = copyOf(value);
  // The loop also visits the copies that it adds. Recursion would overflow at a deep value.
  for (const copy of copies.values()) replaceParts(copy, copyOf);
  // A copy has the type of its original.
  return root as Value;
}

function copyShallowly(original: object): object {
  if (ArrayBuffer.isView(original) && "length" in original) {
    // All typed arrays share this method. A `Buffer` replaces it with one that does not copy.
    return Uint8Array.prototype.slice.call(original);
  }
  const prototype = Object.getPrototypeOf(original);
  if (prototype === Object.prototype) return { ...original };
  if (prototype === null) return Object.assign(Object.create(null), original);
  const isExactly = (type: { readonly prototype: unknown }) => prototype === type.prototype;
  if (Array.isArray(original) && isExactly(Array)) return original.slice();
  if (original instanceof Map && isExactly(Map)) return new Map(original);
  if (original instanceof Set && isExactly(Set)) return new Set(original);
  if (original instanceof Date && isExactly(Date)) return new Date(original);
  return original;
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
    for (const [key, part] of Object.entries(copy)) Reflect.set(copy, key, copyOf(part));
  }
}
