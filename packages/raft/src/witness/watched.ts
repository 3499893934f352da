// Detects changes in a list of values, so that dependent work can be skipped if nothing changed.

export class Watched {
  #values: readonly unknown[] = [];

  /** Remembers `values`, and returns true if they aren't identical to the previous ones. */
  update(values: readonly unknown[]): boolean {
    const previous = this.#values;
    this.#values = values;
    return values.length !== previous.length || values.some((value, at) => value !== previous[at]);
  }
}
