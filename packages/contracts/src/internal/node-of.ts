// Every function that takes a node also takes a database, which has its node as a property.

/** Returns the node of a database, or else the argument, which need not be checked yet. */
export function nodeOf<Node extends object>(given: Node | { readonly node: Node }): Node {
  const { node = given } = Object(given);
  return node;
}
