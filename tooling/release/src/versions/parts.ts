// The exports that the simulator needs from a build. This file is copied into the other version's
// directory, where the same imports resolve to that version's packages.

import { msgpackCodec } from "@quorate/codec-msgpack";
import type { Codec } from "@quorate/contracts";
import { RaftNode } from "@quorate/raft";
import type { Build } from "@quorate/simulator";

export const start: Build["start"] = (options) => RaftNode.start(options);
export const codec: Codec = msgpackCodec();
