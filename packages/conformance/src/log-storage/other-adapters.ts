// Tests that a log storage and other adapters recognize each other's directories. Otherwise, a node
// that's started with the wrong adapter sees an empty store and forgets its votes and entries.

import { assertEqual, assertRejects, assertThat } from "../harness.ts";
import { noFiles, type StoreFiles } from "../stores.ts";
import { initialise } from "./calls.ts";
import { type LogSuite, run, withLog } from "./model.ts";

const FOREIGN_MARKER = "raft-log.conformance";

export function declareOtherAdapterLaws({ lawWith, options }: LogSuite): void {
  const law = lawWith(options.files, noFiles);

  law("marks its directory so that other adapters reject it", async (files) => {
    await withLog(options, await options.newLocation(), async (session) => {
      await run(session, initialise);
      const markers = await markersIn(files, session.location);
      assertThat(
        markers.length === 1,
        "exactly one file is named `markerFileName(kind)` by the time `initialise` resolves, " +
          `but there are ${markers.length}`,
      );
    });
  });

  law("rejects another adapter's directory and doesn't claim it", async (files) => {
    const location = await options.newLocation();
    const content = Uint8Array.of(1, 2, 3);
    await files.write(location, FOREIGN_MARKER, content);
    const store = await options.open(location);
    await assertRejects(
      store.load(),
      "QUORATE_STORAGE_MISMATCH",
      `\`load\` calls \`checkStorageKind\`, so in a directory with "${FOREIGN_MARKER}" it`,
    );
    await store.close();
    const markers = await markersIn(files, location);
    assertThat(
      markers.every((name) => name === FOREIGN_MARKER),
      "`load` calls `checkStorageKind` before creating its own marker file, which would lock " +
        "out the adapter that owns the directory",
    );
    assertEqual(await files.read(location, FOREIGN_MARKER), content, "the other adapter's file");
  });
}

/** Returns the markers at the top level of a location. A marker can also be a subdirectory. */
async function markersIn(files: StoreFiles<unknown>, location: unknown): Promise<string[]> {
  const paths = await files.list(location);
  const names = new Set(paths.map((path) => path.replace(/[/\\].*/, "")));
  return [...names].filter((name) => /^raft-log\.[a-z\d]+$/.test(name));
}
