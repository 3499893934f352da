// Runs the S3 server for the archive benchmarks.
import assert from "node:assert";
import { until } from "@quorate/demo/wait";
import { S3Server, s3Credentials } from "@quorate/testkit/s3-server";

/** A throwaway key that only ever encrypts the benchmarks' generated data. */
export const benchmarkKey =
  "AGE-SECRET-KEY-17H6M6A4A6H3SFTLSE6J73X5QS6PMELUYH6W9R36J24CSJXMHE67SQQNRJF";

type Archive = { archivedIndex?: number | undefined; lagMs: number; gaps: number };

/** The part of a node's status that reports archiving progress. */
export type Progress = { readonly archive?: Archive | undefined };

/**
 * Starts an S3 server and returns the URL of an empty archive. Child processes inherit the
 * credentials through the environment.
 */
export async function startS3(resources: AsyncDisposableStack): Promise<string> {
  Object.assign(process.env, s3Credentials);
  return resources.use(await S3Server.start()).urlOf("bench");
}

/** Resolves once every write has been uploaded to the archive. */
export function untilArchived(progress: () => Promise<Progress>): Promise<Archive> {
  return until({ what: "the archive to catch up", withinMs: 900_000, everyMs: 200 }, async () => {
    const { archive } = await progress();
    assert(archive !== undefined, "the node doesn't have an archive configured");
    return archive.archivedIndex !== undefined && archive.lagMs === 0 ? archive : undefined;
  });
}
