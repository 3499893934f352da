// The program of a child process that decodes messages with the user's codec, and sends them back.

import { once } from "node:events";
import type { Codec } from "@quorate/contracts";
import { decodeEachAlone } from "../codec/session.ts";
import type { DecoderJob } from "./protocol.ts";
import { importFunction } from "./setup-module.ts";

const job: DecoderJob = (await once(process, "message"))[0];
// The tests in the parent process have checked that this function returns a codec.
const makeCodec = (await importFunction(job)) as () => Codec;
// Messages between processes arrive as Buffers, but a transport may deliver any view.
const messages = job.messages.map((bytes) => new Uint8Array(bytes));
process.send?.(decodeEachAlone({ makeCodec }, messages), () => process.exit());
