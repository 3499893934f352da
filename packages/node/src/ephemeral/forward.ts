// Makes an object that keeps its identity while the object behind it is replaced.

type Method = (...args: readonly unknown[]) => unknown;

/**
 * Returns an object with the fields and methods of `current()`. Each use goes to the object that
 * `current` returns at that time, even if the caller has stored a method. The properties of
 * `overrides` are not forwarded.
 */
export function forwardTo<T extends object>(current: () => T, overrides: Partial<T> = {}): T {
  const forwarder = {};
  for (const [key, descriptor] of propertiesOf(current())) {
    const get = (): unknown => Reflect.get(current(), key);
    let value: unknown;
    if (Object.hasOwn(overrides, key)) {
      value = Reflect.get(overrides, key);
    } else if (typeof descriptor.value === "function") {
      // The cast is safe, because every later object has the same methods.
      value = (...args: unknown[]) => (get() as Method).apply(current(), args);
    }
    const access = value === undefined ? { get } : { value, writable: true };
    const { enumerable = false } = descriptor;
    Object.defineProperty(forwarder, key, { ...access, enumerable, configurable: true });
  }
  return forwarder as T; // it has all public properties of T
}

/** Like `forwardTo`, for an object of objects such as `node.call`. */
export function forwardEachTo<T extends object>(current: () => T): T {
  const entries = Object.keys(current()).map((name) => {
    const currentValue = (): object => Object(Reflect.get(current(), name));
    return [name, forwardTo(currentValue)];
  });
  return Object.fromEntries(entries) as T; // it has the same keys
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
