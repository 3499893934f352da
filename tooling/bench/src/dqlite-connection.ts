// A client of dqlite's wire protocol, with only the requests that the benchmarks need. The HTTP API
// of `dqlite-demo` and `dqlite-benchmark` both have statements of their own.
//
//   message   size of the body in words of 8 bytes (4 bytes) · type (1 byte) · 3 zeros · body
import { once } from "node:events";
import { connect, type Socket } from "node:net";

const WORD_BYTES = 8;
const PROTOCOL_VERSION = 1;
const FAILURE = 0;
const request = { leader: 0, open: 3, prepare: 4, exec: 5, execSql: 8, assign: 13, cluster: 16 };
const valueType = { integer: 1, text: 3 };
const VOTER = 0n;

export type Server = { readonly id: bigint; readonly isVoter: boolean };

/** Several requests may be in flight. The server runs them one after the other. */
export class DqliteConnection implements Disposable {
  readonly #socket: Socket;
  readonly #waiting: PromiseWithResolvers<Buffer>[] = [];
  #received = Buffer.alloc(0);

  constructor(socket: Socket) {
    this.#socket = socket;
    socket.on("data", (chunk: Buffer) => this.#onData(chunk));
    socket.on("error", (error) => this.#rejectAll(error));
    socket.on("close", () => this.#rejectAll(new Error("dqlite closed the connection")));
    socket.write(word(PROTOCOL_VERSION));
  }

  static async open(port: number): Promise<DqliteConnection> {
    const socket = connect({ port, host: "127.0.0.1", noDelay: true });
    await once(socket, "connect");
    return new DqliteConnection(socket);
  }

  /** Returns the address of the leader, or an empty string. */
  async leader(): Promise<string> {
    return textAt(await this.#ask(request.leader, word(0)), WORD_BYTES);
  }

  async servers(): Promise<Server[]> {
    const body = await this.#ask(request.cluster, word(1));
    const servers: Server[] = [];
    for (let at = WORD_BYTES; at < body.length; ) {
      const roleAt = at + WORD_BYTES + text(textAt(body, at + WORD_BYTES)).length;
      servers.push({
        id: body.readBigUInt64LE(at),
        isVoter: body.readBigUInt64LE(roleAt) === VOTER,
      });
      at = roleAt + WORD_BYTES;
    }
    return servers;
  }

  async promote({ id }: Server): Promise<void> {
    await this.#ask(request.assign, word(id), word(VOTER));
  }

  /** A connection has one database, whose id is 0. */
  async openDatabase(name: string): Promise<void> {
    await this.#ask(request.open, text(name), word(0), text("volatile"));
  }

  async execute(sql: string): Promise<void> {
    await this.#ask(request.execSql, word(0), text(sql));
  }

  /** Prepares a statement whose parameters are an integer and a string. */
  async prepare(sql: string): Promise<(integer: number, string: string) => Promise<unknown>> {
    const ids = (await this.#ask(request.prepare, word(0), text(sql))).subarray(0, WORD_BYTES);
    const types = Buffer.of(2, valueType.integer, valueType.text, 0, 0, 0, 0, 0);
    return (integer, string) => this.#ask(request.exec, ids, types, word(integer), text(string));
  }

  [Symbol.dispose](): void {
    this.#socket.destroy();
  }

  #ask(type: number, ...fields: readonly Buffer[]): Promise<Buffer> {
    if (this.#socket.destroyed) return Promise.reject(new Error("dqlite closed the connection"));
    const message = Buffer.concat([word(0), ...fields]);
    message.writeUInt32LE(message.length / WORD_BYTES - 1, 0);
    message.writeUInt8(type, 4);
    const response = Promise.withResolvers<Buffer>();
    this.#waiting.push(response);
    this.#socket.write(message);
    return response.promise;
  }

  #onData(chunk: Buffer): void {
    this.#received = Buffer.concat([this.#received, chunk]);
    while (this.#received.length >= WORD_BYTES) {
      const end = WORD_BYTES * (1 + this.#received.readUInt32LE(0));
      if (this.#received.length < end) return;
      const body = this.#received.subarray(WORD_BYTES, end);
      const response = this.#waiting.shift();
      if (this.#received.readUInt8(4) === FAILURE) {
        response?.reject(new Error(`dqlite: ${textAt(body, WORD_BYTES)}`));
      } else {
        response?.resolve(body);
      }
      this.#received = this.#received.subarray(end);
    }
  }

  #rejectAll(error: Error): void {
    for (const response of this.#waiting.splice(0)) response.reject(error);
  }
}

function word(value: number | bigint): Buffer {
  const bytes = Buffer.alloc(WORD_BYTES);
  bytes.writeBigUInt64LE(BigInt(value));
  return bytes;
}

/** A string ends with a zero, and is padded to whole words. */
function text(value: string): Buffer {
  const bytes = Buffer.alloc(WORD_BYTES * Math.ceil((Buffer.byteLength(value) + 1) / WORD_BYTES));
  bytes.write(value);
  return bytes;
}

function textAt(body: Buffer, start: number): string {
  return body.toString("utf8", start, body.indexOf(0, start));
}
