// A substitute for `Map.prototype.getOrInsert`, which some browsers don't support.

/** Returns the value for `key`, first inserting `value` if the key is missing. */
export function getOrInsert<Key, Value>(
  map: Map<Key, Value>,
  key: Key,
  value: NoInfer<Value>,
): Value {
  const known = map.get(key);
  if (known === undefined) map.set(key, value);
  return known ?? value;
}
