// The suite for archives passes a correct adapter, and catches each mistake with the intended law.

import type { Archive } from "@quorate/contracts";
import {
  archiveFailed,
  archiveFolder,
  archiveKey,
  checkArgument,
} from "@quorate/contracts/adapter-kit";
import { expect, test } from "vitest";
import { archiveConformance } from "../src/index.ts";
import { brokenLaws, collectLaws } from "./suite-runner.ts";

const lawByMistake = {
  "shows parts": "doesn't expose a small object until the upload is complete",
  "wraps the source's error":
    "rethrows the source's error and doesn't store a large object if the source fails",
  "deletes after a failure": "a failed overwrite leaves the existing object intact",
  "rejects a second put": "allows repeated and concurrent puts to the same key",
  "reuses its buffer": "preserves the contents and size of a large object",
  "returns nothing for no object": "a new archive is empty and reports objects as missing",
  "hides empty objects": "supports empty objects",
  "rejects a second delete": "delete() is idempotent and only removes the given key",
  "sorts by locale": "returns keys in lexicographic order across folders",
  "drops the slash": "lists a folder recursively and excludes objects outside it",
  "includes after": "the after option is exclusive and doesn't have to be an existing key",
  "lists one page": "returns every key in a long listing",
  "accepts any key": "every method rejects keys that could escape the archive",
  "ignores signals": "every method rejects if its signal is already aborted",
  "ignores a late abort": "rejects if the upload of a small object is aborted",
  "always reports denied": "every method reports when the server is unreachable",
  "always reports unreachable": "every method reports when access is denied",
};

type Mistake = keyof typeof lawByMistake;
type Place = { objects: Map<string, Uint8Array>; failure?: "denied" | "unreachable" };

test("the suite passes a correct archive", async () => {
  expect(await brokenLaws(lawsOf(undefined))).toEqual([]);
});

test.each(Object.entries(lawByMistake))(
  "the suite catches an archive that %s",
  async (mistake, law) => {
    expect(await brokenLaws(lawsOf(mistake as Mistake), law)).toEqual([law]);
  },
);

function lawsOf(mistake: Mistake | undefined) {
  return collectLaws((framework) =>
    archiveConformance(framework, {
      name: "map",
      cannotKill: "its disk is an object",
      newLocation: (): Place => ({ objects: new Map() }),
      open: (place) => mapArchive(place, mistake),
      openDenied: () => mapArchive({ objects: new Map(), failure: "denied" }, mistake),
      openUnreachable: () => mapArchive({ objects: new Map(), failure: "unreachable" }, mistake),
    }),
  );
}

function mapArchive({ objects, failure }: Place, mistake: Mistake | undefined): Archive {
  const failed = (reason: "denied" | "unreachable" | "missing") =>
    archiveFailed({ archive: "map", action: "get", key: "", reason });
  const begin = (key: string, signal: AbortSignal | undefined, schema = archiveKey) => {
    if (mistake !== "accepts any key") checkArgument(schema, "key", key);
    if (mistake !== "ignores signals") signal?.throwIfAborted();
    if (failure === undefined) return;
    if (mistake === "always reports denied") throw failed("denied");
    throw failed(mistake === "always reports unreachable" ? "unreachable" : failure);
  };
  return {
    name: "map",
    async put(key, chunks, { signal }) {
      begin(key, signal);
      if (mistake === "rejects a second put" && objects.has(key)) throw failed("denied");
      const received: Uint8Array[] = [];
      try {
        for await (const chunk of chunks) {
          received.push(chunk);
          if (mistake === "shows parts") objects.set(key, Buffer.concat(received));
        }
      } catch (error) {
        if (mistake === "deletes after a failure") objects.delete(key);
        throw mistake === "wraps the source's error" ? failed("unreachable") : error;
      }
      if (mistake !== "ignores a late abort") signal?.throwIfAborted();
      objects.set(key, Buffer.concat(received));
    },
    async *get(key, { signal } = {}) {
      begin(key, signal);
      if (!objects.has(key) && mistake !== "returns nothing for no object") throw failed("missing");
      const content = objects.get(key) ?? new Uint8Array();
      const buffer = new Uint8Array(4096);
      for (let at = 0; at < content.length; at += buffer.length) {
        const chunk = content.subarray(at, at + buffer.length);
        buffer.set(chunk);
        yield mistake === "reuses its buffer" ? buffer.subarray(0, chunk.length) : chunk;
      }
    },
    async *list(folder, { after = "", signal } = {}) {
      begin(folder, signal, archiveFolder);
      const prefix = mistake === "drops the slash" ? folder.slice(0, -1) : folder;
      const keys = [...objects.keys()].filter((key) => key.startsWith(prefix)).toSorted();
      if (mistake === "sorts by locale") keys.sort((one, other) => one.localeCompare(other));
      for (const key of mistake === "lists one page" ? keys.slice(0, 20) : keys) {
        const sizeBytes = objects.get(key)?.length ?? 0;
        if (mistake === "hides empty objects" && sizeBytes === 0) continue;
        if (mistake === "includes after" ? key >= after : key > after) yield { key, sizeBytes };
      }
    },
    async delete(key, { signal } = {}) {
      begin(key, signal);
      const existed = objects.delete(key);
      if (mistake === "rejects a second delete" && !existed) throw failed("missing");
    },
  };
}
