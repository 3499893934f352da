// Checks that the `witness` option is compatible with the node's other options.

import { type Archive, QuorateError } from "@quorate/contracts";

type Options = {
  readonly witness?: boolean | undefined;
  readonly voters?: number | undefined;
  readonly archive?: Pick<Archive, "name" | "whyNoWitness"> | undefined;
};

/** Throws `QUORATE_OPTIONS_INVALID` if `witness` is set but can't work with the other options. */
export function checkWitness({ witness, voters, archive }: Options): void {
  if (witness !== true) return;
  if (archive === undefined) {
    const message = "witness needs an archive, which decides which node continues";
    throw invalid(message, "set archive to a bucket that both nodes reach, or remove witness");
  }
  if (archive.whyNoWitness !== undefined) {
    const message = `the archive ${archive.name} cannot be a witness: ${archive.whyNoWitness}`;
    throw invalid(message, "use a bucket, such as s3://shop/production, or run three nodes");
  }
  if (voters === 1) {
    throw invalid("witness needs two voters, but voters is 1", "remove voters or witness");
  }
}

function invalid(message: string, hint: string): QuorateError {
  const details = { option: "witness" };
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint, details });
}
