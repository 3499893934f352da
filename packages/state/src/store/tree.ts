// An intrusive AVL tree, with its nodes embedded in the records themselves. Unlike a hash table, it
// never pauses to rehash and can't be slowed down by badly chosen keys. Its height is always less
// than 1.45 × log2(size).
//
// Each node also stores its own generation and the oldest generation in its subtree, which lets a
// snapshot skip an entire subtree of newer records in one step.

import { type Address, NONE, type Pages, startOf } from "./pages.ts";

// Field offsets within a node. The height is 1 byte, and the other fields are 4 bytes each.
const HEIGHT = 0;
const LEFT = 1;
const RIGHT = 5;
const GENERATION = 9;
const OLDEST = 13;
type Side = typeof LEFT | typeof RIGHT;

/**
 * Compares a target position with `node`. Returns a negative number if the target comes before the
 * node, and 0 if they match.
 */
export type Order = (node: Address) => number;

export class Tree {
  readonly #pages: Pages;
  /** The offset at which this tree's node is embedded in each slot. */
  readonly #field: number;
  #root: Address = NONE;
  /**
   * Set once an insertion or removal leaves a subtree's root, height and oldest generation
   * unchanged. From that point on, the subtree's ancestors don't need to be updated or rebalanced.
   */
  #isSettled = false;

  constructor(pages: Pages, field: number) {
    this.#pages = pages;
    this.#field = field;
  }

  find(order: Order): Address {
    let node = this.#root;
    while (node !== NONE) {
      const sign = order(node);
      if (sign === 0) break;
      node = this.#get(node, sideOf(sign));
    }
    return node;
  }

  first(): Address {
    return this.#root === NONE ? NONE : this.#leftmost(this.#root);
  }

  /**
   * Yields nodes in ascending order from the position given by `order`, skipping any that are newer
   * than `maxGeneration`. `order` isn't used after this method returns. The tree must not be
   * modified during iteration.
   */
  ascending(order: Order, maxGeneration: number = Infinity): IterableIterator<Address> {
    const path: Address[] = [];
    let node = this.#root;
    while (node !== NONE) {
      const isIncluded = order(node) <= 0;
      if (isIncluded) path.push(node);
      node = this.#get(node, isIncluded ? LEFT : RIGHT);
    }
    return this.#walk(path, maxGeneration);
  }

  generationOf(node: Address): number {
    return this.#get(node, GENERATION);
  }

  /** Inserts `node` at the position given by `order`, which must not already be occupied. */
  insert(node: Address, order: Order, generation: number): void {
    this.#set(node, LEFT, NONE);
    this.#set(node, RIGHT, NONE);
    this.#set(node, GENERATION, generation);
    this.#summarize(node);
    this.#isSettled = false;
    this.#root = this.#insertBelow(this.#root, node, order);
  }

  /** Removes the node that matches `order`. The node must exist. */
  remove(order: Order): void {
    this.#isSettled = false;
    this.#root = this.#removeBelow(this.#root, order);
  }

  /**
   * Replaces the node that matches `order` with `node`, which inherits the old node's generation.
   */
  replace(node: Address, order: Order): void {
    let parent = NONE;
    let side: Side = LEFT;
    let old = this.#root;
    for (let sign = order(old); sign !== 0; sign = order(old)) {
      parent = old;
      side = sideOf(sign);
      old = this.#get(parent, side);
    }
    this.#set(node, GENERATION, this.#get(old, GENERATION));
    this.#set(node, LEFT, this.#get(old, LEFT));
    this.#set(node, RIGHT, this.#get(old, RIGHT));
    this.#summarize(node);
    if (parent === NONE) {
      this.#root = node;
    } else {
      this.#set(parent, side, node);
    }
  }

  /**
   * Performs an in-order traversal. `path` is the stack of nodes still to be visited, and each
   * node's right subtree is visited straight after it.
   */
  *#walk(path: Address[], maxGeneration: number): IterableIterator<Address> {
    for (let node = path.pop(); node !== undefined; node = path.pop()) {
      if (this.#get(node, GENERATION) <= maxGeneration) yield node;
      let below = this.#get(node, RIGHT);
      while (below !== NONE && this.#get(below, OLDEST) <= maxGeneration) {
        path.push(below);
        below = this.#get(below, LEFT);
      }
    }
  }

  // The next five methods modify the subtree rooted at `top` and return its new root.

  #insertBelow(top: Address, node: Address, order: Order): Address {
    if (top === NONE) return node;
    const side = sideOf(order(top));
    return this.#reattach(top, side, this.#insertBelow(this.#get(top, side), node, order));
  }

  #removeBelow(top: Address, order: Order): Address {
    const sign = order(top);
    if (sign !== 0) {
      const side = sideOf(sign);
      return this.#reattach(top, side, this.#removeBelow(this.#get(top, side), order));
    }
    const left = this.#get(top, LEFT);
    const right = this.#get(top, RIGHT);
    if (right === NONE) return left;
    const successor = this.#leftmost(right);
    const rest = this.#removeBelow(right, (node) => (node === successor ? 0 : -1));
    this.#set(successor, LEFT, left);
    this.#set(successor, RIGHT, rest);
    this.#isSettled = false;
    return this.#balance(successor);
  }

  /** Attaches a modified subtree to its parent, `top`, and rebalances if necessary. */
  #reattach(top: Address, side: Side, child: Address): Address {
    if (this.#isSettled) return top;
    const height = this.#height(top);
    const oldest = this.#get(top, OLDEST);
    this.#set(top, side, child);
    const newTop = this.#balance(top);
    this.#isSettled =
      newTop === top && height === this.#height(top) && oldest === this.#get(top, OLDEST);
    return newTop;
  }

  /** Restores the AVL invariant that the heights of sibling subtrees differ by at most 1. */
  #balance(top: Address): Address {
    const lean = this.#height(this.#get(top, RIGHT)) - this.#height(this.#get(top, LEFT));
    if (Math.abs(lean) <= 1) {
      this.#summarize(top);
      return top;
    }
    const tall = sideOf(lean);
    const child = this.#get(top, tall);
    const outerHeight = this.#height(this.#get(child, tall));
    const innerHeight = this.#height(this.#get(child, opposite(tall)));
    if (innerHeight > outerHeight) this.#set(top, tall, this.#rotate(child, opposite(tall)));
    return this.#rotate(top, tall);
  }

  /** Rotates the subtree so that the child on `side` becomes its root. */
  #rotate(top: Address, side: Side): Address {
    const child = this.#get(top, side);
    this.#set(top, side, this.#get(child, opposite(side)));
    this.#set(child, opposite(side), top);
    this.#summarize(top);
    this.#summarize(child);
    return child;
  }

  /** Recomputes a node's height and oldest generation from its children. */
  #summarize(node: Address): void {
    const left = this.#get(node, LEFT);
    const right = this.#get(node, RIGHT);
    let oldest = this.#get(node, GENERATION);
    if (left !== NONE) oldest = Math.min(oldest, this.#get(left, OLDEST));
    if (right !== NONE) oldest = Math.min(oldest, this.#get(right, OLDEST));
    this.#set(node, OLDEST, oldest);
    const height = 1 + Math.max(this.#height(left), this.#height(right));
    const page = this.#pages.of(node);
    page.view.setUint8(startOf(page, node) + this.#field + HEIGHT, height);
  }

  #leftmost(top: Address): Address {
    const left = this.#get(top, LEFT);
    return left === NONE ? top : this.#leftmost(left);
  }

  #height(node: Address): number {
    return node === NONE ? 0 : this.#get(node, HEIGHT) & 0xff;
  }

  #get(node: Address, offset: number): number {
    return this.#pages.get(node, this.#field + offset);
  }

  #set(node: Address, offset: number, value: number): void {
    this.#pages.set(node, this.#field + offset, value);
  }
}

function sideOf(sign: number): Side {
  return sign < 0 ? LEFT : RIGHT;
}

function opposite(side: Side): Side {
  return side === LEFT ? RIGHT : LEFT;
}
