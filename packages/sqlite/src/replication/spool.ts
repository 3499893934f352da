// Holds the committed parts of a large transaction until its final part arrives. They're kept in a
// temporary file so that a node's memory usage doesn't grow with transaction size.

import { rmSync } from "node:fs";
import { join } from "node:path";
import { isShortage, OpenFile } from "../wal/open-file.ts";

type InFile = { readonly file: OpenFile; readonly position: number; readonly length: number };

export class Spool {
  readonly #path: string;
  /**
   * If the disk is full, parts are kept in memory instead. They're already committed, so we can't
   * reject them.
   */
  readonly #parts: (InFile | Uint8Array)[] = [];
  #file: OpenFile | undefined;
  #sizeBytes = 0;
  #users = 1;

  constructor(directory: string) {
    this.#path = join(directory, "scratch-parts");
  }

  get count(): number {
    return this.#parts.length;
  }

  add(effects: Uint8Array): void {
    try {
      const file = (this.#file ??= this.#createFile());
      file.write(effects, this.#sizeBytes);
      this.#parts.push({ file, position: this.#sizeBytes, length: effects.length });
      this.#sizeBytes += effects.length;
    } catch (error) {
      if (!isShortage(error)) throw error;
      this.#parts.push(Uint8Array.from(effects));
    }
  }

  /** Yields the first `count` parts. */
  *read(count: number): Generator<Uint8Array> {
    for (const part of this.#parts.slice(0, count)) {
      if (part instanceof Uint8Array) {
        yield part;
        continue;
      }
      const effects = new Uint8Array(part.length);
      part.file.read(effects, part.position);
      yield effects;
    }
  }

  /**
   * Keeps the parts readable until a matching call to `release`, so that a snapshot can finish
   * reading them.
   */
  retain(): void {
    this.#users += 1;
  }

  release(): void {
    this.#users -= 1;
    if (this.#users === 0) this.#file?.close();
  }

  /**
   * Unlinks the file right after creating it, so that it's cleaned up even if the process is
   * killed.
   */
  #createFile(): OpenFile {
    const file = new OpenFile(this.#path, "create");
    rmSync(this.#path);
    return file;
  }
}
