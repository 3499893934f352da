// Lets any function that takes a node also accept a database, which exposes its node as a property.

/**
 * Returns `given.node` if the argument is a database, and the argument itself otherwise. Safe to
 * call on a value that hasn't been validated yet.
 */
export function nodeOf<Node extends object>(given: Node | { readonly node: Node }): Node {
  const { node = given } = Object(given);
  return node;
}
