// The default adapters, for the worker thread, which imports this file by its URL. The application
// cannot name their packages: it may have installed only `quorate`.

export { msgpackCodec } from "@quorate/codec-msgpack";
export { files } from "@quorate/storage-file";
export { tcp } from "@quorate/transport-tcp";
