// An AVL tree whose nodes lie inside of the records. Unlike a hash table, it never pauses to be
// rebuilt, and no choice of keys makes it slow. Its height stays below 1.45 × log2 of its size.
//
// Each node also stores its generation and the oldest generation in its subtree. With these, a
// snapshot skips a whole subtree of newer records in one step.

import { type Address, NONE, type Pages, startOf } from "./pages.ts";

// Offsets in a node. The height has 1 byte, and the other fields have 4.
const HEIGHT = 0;
const LEFT = 1;
const RIGHT = 5;
const GENERATION = 9;
const OLDEST = 13;
type Side = typeof LEFT | typeof RIGHT;

/** Returns a negative number if the wanted position is before `node`, and 0 if it is at `node`. */
export type Order = (node: Address) => number;

export class Tree {
  readonly #pages: Pages;
  /** The offset of this tree's node in a slot. */
  readonly #field: number;
  #root: Address = NONE;
  /**
   * True once an insertion or removal has left a subtree's top, height and oldest generation
   * unchanged. The ancestors of that subtree then need no repair.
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
   * Yields the nodes from the position of `order` on, without those newer than `maxGeneration`.
   * Uses `order` only during this call. The tree must not change during the iteration.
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

  /** Adds `node` at the position of `order`, which must be vacant. */
  insert(node: Address, order: Order, generation: number): void {
    this.#set(node, LEFT, NONE);
    this.#set(node, RIGHT, NONE);
    this.#set(node, GENERATION, generation);
    this.#summarize(node);
    this.#isSettled = false;
    this.#root = this.#insertBelow(this.#root, node, order);
  }

  /** Removes the node at the position of `order`, which must exist. */
  remove(order: Order): void {
    this.#isSettled = false;
    this.#root = this.#removeBelow(this.#root, order);
  }

  /** Gives `node` the place and the generation of the node at the position of `order`. */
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
   * Walks in order. `path` is a stack of the nodes that must still be visited, each followed by its
   * right subtree.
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

  // The next five methods change the subtree under `top`, and return its new top.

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

  /** Links a changed subtree to its parent `top`. */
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

  /** Restores the rule that the heights of two siblings differ by at most 1. */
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

  /** Lifts the child on `side` above `top`. */
  #rotate(top: Address, side: Side): Address {
    const child = this.#get(top, side);
    this.#set(top, side, this.#get(child, opposite(side)));
    this.#set(child, opposite(side), top);
    this.#summarize(top);
    this.#summarize(child);
    return child;
  }

  /** Computes the height and the oldest generation of a node from its children. */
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
