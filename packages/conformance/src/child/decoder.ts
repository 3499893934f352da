// Entry point for a child process that decodes messages with the user's codec and sends the results
// back to the parent.

import { once } from "node:events";
import type { Codec } from "@quorate/contracts";
import { decodeEachAlone } from "../codec/session.ts";
import type { DecoderJob } from "./protocol.ts";
import { importFunction } from "./setup-module.ts";

const job: DecoderJob = (await once(process, "message"))[0];
// The cast is safe because tests in the parent process have already checked that this function
// returns a codec.
const makeCodec = (await importFunction(job)) as () => Codec;
// IPC delivers Buffers. Convert them to plain Uint8Arrays, because a codec can't assume that its
// transport will pass it a Buffer.
const messages = job.messages.map((bytes) => new Uint8Array(bytes));
process.send?.(decodeEachAlone({ makeCodec }, messages), () => process.exit());
