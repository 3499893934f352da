// The committed parts of a large transaction whose last part has not arrived. They wait in a
// temporary file, so that the memory of a node does not grow with the size of a transaction.

import { rmSync } from "node:fs";
import { join } from "node:path";
import { isShortage, OpenFile } from "../wal/open-file.ts";

type InFile = { readonly file: OpenFile; readonly position: number; readonly length: number };

export class Spool {
  readonly #path: string;
  /** A part stays in memory if the disk is full. It is committed, so it cannot be rejected. */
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

  /** Keeps the parts readable until one more call of `release`. A snapshot needs that. */
  retain(): void {
    this.#users += 1;
  }

  release(): void {
    this.#users -= 1;
    if (this.#users === 0) this.#file?.close();
  }

  /** The file loses its name at once, so that it disappears even if the process is killed. */
  #createFile(): OpenFile {
    const file = new OpenFile(this.#path, "create");
    rmSync(this.#path);
    return file;
  }
}
