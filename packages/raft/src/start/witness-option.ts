// Checks that the `witness` option is compatible with the node's other options.

import type { Archive, QuorateError } from "@quorate/contracts";
import { invalidOption } from "@quorate/contracts/adapter-kit";

type Options = {
  readonly witness?: boolean | undefined;
  readonly voters?: number | undefined;
  readonly archive?: Pick<Archive, "name" | "whyNoWitness"> | undefined;
};

/** Throws `QUORATE_OPTIONS_INVALID` if `witness` is set but can't work with the other options. */
export function checkWitness({ witness, voters, archive }: Options): void {
  if (witness !== true) return;
  if (archive === undefined) {
    const message = "the `witness` option requires an archive to act as the tiebreaker";
    throw invalid(
      message,
      "set `archive` to a bucket that both nodes can reach, or remove the `witness` option",
    );
  }
  if (archive.whyNoWitness !== undefined) {
    const message = `archive "${archive.name}" can't be used as a witness: ${archive.whyNoWitness}`;
    throw invalid(message, "use a bucket, such as s3://shop/production, or run three nodes");
  }
  if (voters === 1) {
    throw invalid(
      "the `witness` option requires two voters, but `voters` is 1",
      "remove either the `voters` or the `witness` option",
    );
  }
}

function invalid(message: string, hint: string): QuorateError {
  return invalidOption(message, hint, "witness");
}
