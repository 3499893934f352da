// Compares the responses of a node with its OpenAPI document.

import { Ajv2020 } from "ajv/dist/2020.js";
import { expect } from "vitest";
import type { MemoryCluster } from "./memory-cluster.ts";

export type Exchange = [method: string, path: string, status: number, body?: object];

/** Reads the document of n1. */
export async function documentOf(cluster: MemoryCluster) {
  await cluster.leader();
  const { text } = await cluster.request("n1", "GET", "/openapi.json");
  // Closes the objects, so that a member which the document lacks is found.
  const { paths, components } = JSON.parse(text, (_key, value) =>
    value?.type === "object" && value.properties?.code === undefined
      ? { additionalProperties: false, ...value }
      : value,
  );
  const ajv = new Ajv2020({ formats: { int64: true, double: true } });
  const operations = Object.values<Record<string, { summary?: string }>>(paths).flatMap((methods) =>
    Object.values(methods),
  );
  const undeclared = operations.filter(({ summary }) => summary === undefined);

  async function expectAsDescribed(...[method, path, status, body]: Exchange): Promise<void> {
    const { requestBody, responses } = paths[path][method];
    const reply = await cluster.request(
      "n1",
      method.toUpperCase(),
      path.replace(/{\w+}/, "n1"),
      body && { body },
    );
    expect(reply.status).toBe(status);
    expect(ajv.validate(requestBody?.content["application/json"].schema ?? {}, body)).toBe(
      status !== 400,
    );
    const { content } = responses[status] ?? components.responses.Problem;
    ajv.validate(content[reply.headers.get("content-type") ?? ""].schema, reply.json);
    expect(ajv.errors).toBeNull();
  }

  return { text, paths, undeclared, expectAsDescribed };
}
