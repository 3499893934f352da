// The content of a simulated disk, with which the checkers compare a node.
import { expect, test } from "vitest";
import { type DiskOperation, LogImage } from "../src/ports/log-image.ts";

function snapshotAt(index: number, voters: readonly string[]): DiskOperation {
  const position = { clusterId: "c", index, term: 1, configuration: { voters, learners: [] } };
  const stored = { ...position, sizeBytes: 0, checksum: 0 };
  return { kind: "snapshot", snapshot: { stored, content: new Uint8Array() } };
}

test("a late compaction takes the configuration of its own snapshot, not of the next", () => {
  const image = new LogImage();
  image.apply(snapshotAt(48, ["n1"]));
  image.apply(snapshotAt(60, ["n1", "n2"]));
  image.apply({ kind: "compact", base: { index: 48, term: 1 } });
  expect(image.configuration?.configuration.voters).toEqual(["n1"]);
  image.apply({ kind: "compact", base: { index: 60, term: 1 } });
  expect(image.configuration?.configuration.voters).toEqual(["n1", "n2"]);
});
