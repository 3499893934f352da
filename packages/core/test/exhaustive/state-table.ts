// Stores the set of visited states, which can run to hundreds of millions. It uses typed arrays
// because a `Map` can only hold about sixteen million entries and uses many times more memory.

const FIRST_CAPACITY = 2 ** 16;

/**
 * A set of states that preserves insertion order, so that it can also serve as the queue for a
 * breadth-first search.
 */
export class StateTable {
  size = 0;
  /** Four numbers per state: its three parts, followed by its predecessor's position. */
  #rows = new Uint32Array(4 * FIRST_CAPACITY);
  /**
   * An open-addressing hash table that's never more than half full. Each slot holds a state's
   * position plus one, so that 0 can mean empty.
   */
  #slots = new Uint32Array(2 * FIRST_CAPACITY);

  /**
   * Adds a state, or returns false if it's already in the table. Each part must be an integer from
   * 0 to 2 ** 32 - 1.
   */
  add(a: number, b: number, c: number, before: number): boolean {
    const slot = this.#slotOf(a, b, c);
    if (this.#slots[slot] !== 0) return false;
    const row = 4 * this.size;
    this.#rows[row] = a;
    this.#rows[row + 1] = b;
    this.#rows[row + 2] = c;
    this.#rows[row + 3] = before;
    this.size += 1;
    this.#slots[slot] = this.size;
    if (2 * this.size === this.#slots.length) this.#grow();
    return true;
  }

  /** Returns one of a state's three parts. */
  part(place: number, which: number): number {
    return this.#rows[4 * place + which] ?? 0;
  }

  /** Returns the position of the state that this one was first reached from. */
  before(place: number): number {
    return this.#rows[4 * place + 3] ?? 0;
  }

  /** Returns the slot that holds the given state, or the empty slot where it should be inserted. */
  #slotOf(a: number, b: number, c: number): number {
    const rows = this.#rows;
    const mask = this.#slots.length - 1;
    let slot = mixed(a, b, c) & mask;
    for (;;) {
      const row = 4 * ((this.#slots[slot] ?? 0) - 1);
      if (row < 0 || (rows[row] === a && rows[row + 1] === b && rows[row + 2] === c)) return slot;
      slot = (slot + 1) & mask;
    }
  }

  #grow(): void {
    const rows = new Uint32Array(2 * this.#rows.length);
    rows.set(this.#rows);
    this.#rows = rows;
    this.#slots = new Uint32Array(2 * this.#slots.length);
    for (let place = 0; place < this.size; place++) {
      this.#slots[this.#slotOf(this.part(place, 0), this.part(place, 1), this.part(place, 2))] =
        place + 1;
    }
  }
}

/** Combines three numbers into a 32-bit hash. */
function mixed(a: number, b: number, c: number): number {
  let hash = Math.imul(a, 0x9e3779b1) ^ Math.imul(b, 0x85ebca6b) ^ Math.imul(c, 0xc2b2ae35);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return (hash ^ (hash >>> 13)) >>> 0;
}
