// The S3 server of the benchmarks of archives.
import assert from "node:assert";
import { until } from "@quorate/demo/wait";
import { S3Server, s3Credentials } from "@quorate/testkit/s3-server";

type Archive = { archivedIndex?: number | undefined; lagMs: number; gaps: number };

/** A part of a node's status. */
export type Progress = { readonly archive?: Archive | undefined };

/** Resolves with the URL of an empty archive. Child processes inherit its credentials. */
export async function startS3(resources: AsyncDisposableStack): Promise<string> {
  Object.assign(process.env, s3Credentials);
  return resources.use(await S3Server.start()).urlOf("bench");
}

/** Resolves when the archive has all writes. */
export function untilArchived(progress: () => Promise<Progress>): Promise<Archive> {
  return until({ what: "the archive to catch up", withinMs: 900_000, everyMs: 200 }, async () => {
    const { archive } = await progress();
    assert(archive !== undefined, "the node has no archive");
    return archive.archivedIndex !== undefined && archive.lagMs === 0 ? archive : undefined;
  });
}
