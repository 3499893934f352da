// The parts of a build. A copy of this file in the folder of another version imports the packages
// of that version.

import { msgpackCodec } from "@quorate/codec-msgpack";
import type { Codec } from "@quorate/contracts";
import { RaftNode } from "@quorate/raft";
import type { Build } from "@quorate/simulator";

export const start: Build["start"] = (options) => RaftNode.start(options);
export const codec: Codec = msgpackCodec();
