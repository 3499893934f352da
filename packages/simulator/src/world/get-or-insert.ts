// `Map.prototype.getOrInsert`, for the versions of Node and the browsers that lack it.

/** Returns the value of a key. Stores `value` first if the key has none. */
export function getOrInsert<Key, Value>(
  map: Map<Key, Value>,
  key: Key,
  value: NoInfer<Value>,
): Value {
  const known = map.get(key);
  if (known === undefined) map.set(key, value);
  return known ?? value;
}
