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
  "shows parts": "a small object is invisible until it is complete",
  "wraps the source's error":
    "a large object whose chunks throw is not stored, and keeps that error",
  "deletes after a failure": "a second put that fails leaves the object intact",
  "rejects a second put": "several puts of one key succeed, even at the same time",
  "reuses its buffer": "a large object keeps its bytes and its size",
  "returns nothing for no object": "a new archive is empty, and reports an object as missing",
  "hides empty objects": "an object may be empty",
  "rejects a second delete": "delete removes only its object, and may be repeated",
  "sorts by locale": "keys ascend by their characters, across folders",
  "drops the slash": "a folder has the objects at any depth below it, and no others",
  "includes after": "after is exclusive, and need not be a key",
  "lists one page": "a long listing is complete",
  "accepts any key": "every call rejects a key that could leave the archive",
  "ignores signals": "every call rejects if its signal is aborted",
  "ignores a late abort": "an abort ends the put of a small object",
  "always reports denied": "every call reports that the server is unreachable",
  "always reports unreachable": "every call reports that access is denied",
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
