// Remembers the probe objects that the leader has written, directly or through its partner, until
// they've been deleted. They can't be deleted straight away (see pacer.ts), and the check that
// wrote them may have been cancelled by then.

import type { Objects } from "./objects.ts";

type Writer = "own" | "partner";

export class Leftovers {
  readonly #writers = new Map<string, Writer>();

  has(path: string): boolean {
    return this.#writers.has(path);
  }

  /** Wraps `objects` to remember each put. That includes failures, which may have taken effect. */
  track(objects: Objects, writer: Writer): Objects {
    return {
      ...objects,
      put: (path) => {
        this.#writers.set(path, writer);
        return objects.put(path);
      },
    };
  }

  /** Has each node delete its own objects, which also shows that it's allowed to. */
  async delete(
    nodes: Readonly<Record<Writer, Objects>>,
    isIncluded: (path: string) => boolean = () => true,
  ): Promise<void> {
    const included = [...this.#writers].filter(([path]) => isIncluded(path));
    const deletes = included.map(async ([path, writer]) => {
      await nodes[writer].delete(path);
      this.#writers.delete(path);
    });
    await Promise.all(deletes);
  }
}
