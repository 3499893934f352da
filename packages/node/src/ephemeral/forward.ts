// An object that stays the same while the object behind it is replaced.

type Method = (...args: readonly unknown[]) => unknown;

/**
 * Returns an object with the fields and methods of `current()`. Each use goes to the object that
 * `current` returns at that time, even if a caller has kept a method. `own` takes precedence.
 */
export function forwardTo<T extends object>(current: () => T, own: Partial<T> = {}): T {
  const forwarder = {};
  for (const [key, descriptor] of propertiesOf(current())) {
    const isMethod = typeof descriptor.value === "function";
    const get = (): unknown => Reflect.get(current(), key);
    // A later object has the same methods.
    const method: Method = (...args) => (get() as Method).apply(current(), [...args]);
    const fixed = Object.hasOwn(own, key) ? Reflect.get(own, key) : isMethod ? method : undefined;
    const access = fixed === undefined ? { get } : { value: fixed, writable: true };
    const { enumerable = false } = descriptor;
    Object.defineProperty(forwarder, key, { ...access, enumerable, configurable: true });
  }
  return forwarder as T; // it has all public properties of T
}

/** Like `forwardTo`, for an object of objects such as `node.call`. */
export function forwardEachTo<T extends object>(current: () => T): T {
  const parts = Object.keys(current()).map((name) => {
    return [name, forwardTo((): object => Object(Reflect.get(current(), name)))];
  });
  return Object.fromEntries(parts) as T; // it has the same keys
}

/** Returns the properties of an object and of its class. */
function propertiesOf(object: object): ReadonlyMap<PropertyKey, PropertyDescriptor> {
  const prototype: object | null = Object.getPrototypeOf(object);
  const hasClass = prototype !== null && Object.getPrototypeOf(prototype) !== null;
  const properties = new Map<PropertyKey, PropertyDescriptor>();
  for (const owner of hasClass ? [prototype, object] : [object]) {
    for (const key of Reflect.ownKeys(owner)) {
      if (owner === prototype && key === "constructor") continue;
      properties.set(key, Object.getOwnPropertyDescriptor(owner, key) ?? {});
    }
  }
  return properties;
}
