// A set of page numbers. It's stored as a bitmap because, in the worst case, every page of a large
// file is corrupted.

export class PageSet {
  size = 0;
  #bits = new Uint8Array(0);

  has(pageNumber: number): boolean {
    return ((this.#bits[pageNumber >>> 3] ?? 0) & maskOf(pageNumber)) !== 0;
  }

  add(pageNumber: number): void {
    if (this.has(pageNumber)) return;
    const at = pageNumber >>> 3;
    if (at >= this.#bits.length) {
      const larger = new Uint8Array(2 * at + 1);
      larger.set(this.#bits);
      this.#bits = larger;
    }
    this.#toggle(pageNumber);
    this.size += 1;
  }

  delete(pageNumber: number): void {
    if (!this.has(pageNumber)) return;
    this.#toggle(pageNumber);
    this.size -= 1;
  }

  /** Returns up to `count` pages that come after `pageNumber`, wrapping around at the end. */
  after(pageNumber: number, count: number): number[] {
    const found: number[] = [];
    const end = 8 * this.#bits.length;
    const wanted = Math.min(count, this.size);
    for (let step = 1; found.length < wanted; step += 1) {
      const candidate = (pageNumber + step) % end;
      if (this.has(candidate)) found.push(candidate);
    }
    return found;
  }

  #toggle(pageNumber: number): void {
    const at = pageNumber >>> 3;
    this.#bits[at] = (this.#bits[at] ?? 0) ^ maskOf(pageNumber);
  }
}

function maskOf(pageNumber: number): number {
  return 1 << (pageNumber & 7);
}
