// The protocol between clients and servers, for `@quorate/server`.

export { channelOf } from "./channel.ts";
export type { ByteChannel, ByteChannelEvents } from "./channel.ts";
export { helloFrame, readHello, readWelcome, welcomeFrame } from "./greeting.ts";
export type { Hello, Welcome } from "./greeting.ts";
export { clientPath, contentType, maxSilenceMs, streamPiece } from "./http.ts";
export { maxContentBytes, maxFrameBytes, MessageReader, MessageWriter } from "./messages.ts";
export type { Message } from "./messages.ts";
export { answerKind, decodeRequest, encodeRequest } from "./requests.ts";
export type { ServerStatus, Transferred } from "./status.ts";
export type { ClientRequest, Consistency, EncodedRequest, ReadConditions } from "./requests.ts";
export { fetchWith } from "../links/credentials.ts";
export type { FetchFunction } from "../links/http.ts";
export { isUntrusted } from "../links/http.ts";
