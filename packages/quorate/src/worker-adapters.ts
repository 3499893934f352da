// The default adapters for the worker thread, which imports this file by its URL. The thread cannot
// import their packages by name, because the application may have installed only `quorate`.

export { msgpackCodec } from "@quorate/codec-msgpack";
export { files } from "@quorate/storage-file";
export { tcp } from "@quorate/transport-tcp";
