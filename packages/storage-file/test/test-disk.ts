// An in-memory disk that can fail, be corrupted and lose power.
//
// After a loss of power, each unsynced sector may or may not survive, and changes of names since
// the last sync of the directory may be undone. As on Linux, the data of a failed sync stays
// readable, but no later sync makes it durable.

import { basename } from "node:path";
import type { FileSystem, OpenFile, OpenMode } from "../src/disk/file-system.ts";

const sectorBytes = 512;

/** Thrown by every operation after the crash. */
class Crash extends Error {}

/** `dropped` has the offsets of the sectors whose sync failed, until they are written again. */
type Inode = { durable: Uint8Array; current: Uint8Array; dropped?: Set<number> };
type Operation =
  "open" | "write" | "truncate" | "sync" | "rename" | "remove" | "syncDirectory" | "makeDirectory";
type Names = ReadonlyMap<string, Inode>;

export class TestDisk {
  /** The directory's names at its last sync, followed by the names after each later change. */
  #names: Names[] = [new Map()];
  #operations = 0;
  #crashAt = Number.POSITIVE_INFINITY;
  readonly #random: () => number;

  /** The capacity for all files together. */
  capacityBytes: number = Number.POSITIVE_INFINITY;

  /** The holder of the lock, as `FileSystem.holder` reports it. */
  holder: string | undefined;

  /** Called before every operation. Throw to make the operation fail. */
  onOperation: (operation: Operation, name: string) => void = () => {};

  constructor(random: () => number = () => 0) {
    this.#random = random;
  }

  get fileNames(): readonly string[] {
    return [...this.#current().keys()];
  }

  get usedBytes(): number {
    return [...this.#current().values()].reduce((sum, { current }) => sum + current.length, 0);
  }

  /** Returns the bytes of a file. Modifying them changes the file durably. */
  bytesOf(name: string): Uint8Array {
    const inode = this.#find(name);
    inode.durable = inode.current;
    return inode.current;
  }

  /** Replaces the bytes of a file, or deletes the file if `bytes` is undefined. */
  replace(name: string, bytes: Uint8Array | undefined): void {
    const names = new Map(this.#current());
    if (bytes === undefined) names.delete(name);
    else names.set(name, { durable: bytes, current: bytes });
    this.#names = [names];
  }

  /** A disk with a copy of everything. */
  clone(): TestDisk {
    const copy = new TestDisk(this.#random);
    for (const [name, inode] of this.#current()) copy.replace(name, inode.current.slice());
    return copy;
  }

  /** A disk with a copy of only those names and bytes that were synced. */
  cloneSynced(): TestDisk {
    const copy = new TestDisk(this.#random);
    for (const [name, inode] of this.#names[0] ?? []) copy.replace(name, inode.durable.slice());
    return copy;
  }

  get hasCrashed(): boolean {
    return this.#operations >= this.#crashAt;
  }

  /** Lets this many further operations succeed, and then crashes. */
  crashAfter(operations: number): void {
    this.#crashAt = this.#operations + operations;
  }

  /** The system evicts the data of failed syncs from its cache, as it may at any time. */
  evictCache(): void {
    for (const inode of this.#current().values()) inode.current = withoutDropped(inode);
  }

  /** Simulates a new process. With `losesPower`, a random part of the unsynced data is lost. */
  restart({ losesPower }: { readonly losesPower: boolean }): void {
    this.#crashAt = Number.POSITIVE_INFINITY;
    if (!losesPower) return;
    const survived =
      this.#names[Math.floor(this.#random() * this.#names.length)] ?? new Map<string, Inode>();
    this.#names = [survived];
    for (const inode of survived.values()) this.#losePower(inode);
  }

  readonly fileSystem: FileSystem = {
    open: async (path, mode) => this.#open(basename(path), mode),
    list: async () => this.fileNames,
    makeDirectory: async (path) => this.#step("makeDirectory", path),
    rename: async ({ from, to }) => {
      this.#step("rename", basename(to));
      const inode = this.#find(basename(from));
      this.#rename((names) => {
        names.delete(basename(from));
        names.set(basename(to), inode);
      });
    },
    remove: async (path) => {
      this.#step("remove", basename(path));
      this.#rename((names) => names.delete(basename(path)));
    },
    syncDirectory: async (path) => {
      this.#step("syncDirectory", path);
      this.#names = [this.#current()];
    },
    lock: async () => ({ isHeld: async () => true, release: async () => {} }),
    holder: async () => this.holder,
  };

  #open(name: string, mode: OpenMode): OpenFile {
    this.#step("open", name);
    if (mode === "create") {
      const fresh = { durable: new Uint8Array(0), current: new Uint8Array(0) };
      this.#rename((names) => names.set(name, fresh));
    }
    const inode = this.#find(name);
    const written: { readonly bytes: Uint8Array; readonly position: number }[] = [];
    const beginSync = (): void => {
      try {
        this.#step("sync", name);
      } catch (error) {
        if (!this.hasCrashed) inode.dropped = new Set(sectorsOf(0, inode.current.length));
        throw error;
      }
    };
    const sync = async (): Promise<void> => {
      beginSync();
      inode.durable = withoutDropped(inode);
    };
    // Like O_DSYNC, sync only the writes of this handle.
    const syncOwnWrites = async (): Promise<void> => {
      beginSync();
      for (const { bytes, position } of written.splice(0)) {
        inode.durable = withBytes(inode.durable, bytes, position);
      }
    };
    if (mode === "writeThrough") inode.durable = withoutDropped(inode);
    return {
      read: async (target, position) => {
        const bytes = inode.current.subarray(position, position + target.length);
        target.set(bytes);
        return bytes.length;
      },
      write: async (bytes, position) => {
        this.#step("write", name);
        this.#rejectBeyondCapacity(Math.max(0, position + bytes.length - inode.current.length));
        inode.current = withBytes(inode.current, bytes, position);
        if (inode.dropped) {
          for (const at of sectorsOf(position, position + bytes.length)) inode.dropped.delete(at);
        }
        written.push({ bytes: bytes.slice(), position });
      },
      truncate: async (sizeBytes) => {
        this.#step("truncate", name);
        inode.current = withBytes(inode.current, new Uint8Array(0), sizeBytes).slice(0, sizeBytes);
        for (const at of inode.dropped ?? []) {
          if (at + sectorBytes > sizeBytes) inode.dropped?.delete(at);
        }
      },
      datasync: mode === "writeThrough" ? syncOwnWrites : sync,
      sync,
      sizeBytes: async () => inode.current.length,
      close: async () => {},
    };
  }

  #step(operation: Operation, name: string): void {
    if (this.hasCrashed) throw new Crash("the machine is down");
    this.onOperation(operation, name);
    this.#operations += 1;
  }

  #rejectBeyondCapacity(additionalBytes: number): void {
    if (additionalBytes === 0 || this.usedBytes + additionalBytes <= this.capacityBytes) return;
    throw Object.assign(new Error("ENOSPC: no space left on the disk"), { code: "ENOSPC" });
  }

  #current(): Names {
    return this.#names.at(-1) ?? new Map<string, Inode>();
  }

  #find(name: string): Inode {
    const inode = this.#current().get(name);
    if (inode === undefined) throw new Error(`no file ${name}`);
    return inode;
  }

  #rename(change: (names: Map<string, Inode>) => void): void {
    const names = new Map(this.#current());
    change(names);
    this.#names.push(names);
  }

  /**
   * Gives each sector its synced or its written contents. A file that grew may lose its new size.
   */
  #losePower(inode: Inode): void {
    inode.current = withoutDropped(inode);
    inode.dropped?.clear();
    const survived = this.#random() < 0.5 ? inode.durable.slice() : inode.current.slice();
    const sectorsKept = this.#random();
    for (let at = 0; at < survived.length; at += sectorBytes) {
      const source = this.#random() < sectorsKept ? inode.current : inode.durable;
      const sector = source.subarray(at, Math.min(at + sectorBytes, survived.length));
      survived.fill(0, at, Math.min(at + sectorBytes, survived.length));
      survived.set(sector, at);
    }
    inode.current = survived;
    inode.durable = survived.slice();
  }
}

/** The bytes that a sync makes durable. */
function withoutDropped({ durable, current, dropped }: Inode): Uint8Array {
  const bytes = current.slice();
  for (const at of dropped ?? []) {
    bytes.fill(0, at, at + sectorBytes).set(durable.subarray(at, at + sectorBytes), at);
  }
  return bytes;
}

function* sectorsOf(start: number, end: number): Generator<number> {
  for (let at = start - (start % sectorBytes); at < end; at += sectorBytes) yield at;
}

function withBytes(content: Uint8Array, bytes: Uint8Array, position: number): Uint8Array {
  const grown = new Uint8Array(Math.max(content.length, position + bytes.length));
  grown.set(content);
  grown.set(bytes, position);
  return grown;
}

/** Reports enough free space for a busy log to reuse its segments, whatever the real capacity. */
export function withPlentyOfSpace(fileSystem: FileSystem): FileSystem {
  return { ...fileSystem, freeBytes: async () => Number.POSITIVE_INFINITY };
}
