// Extracts the list of metrics from the source code. Scraping a running node wouldn't work, because
// a node only reports the series that currently have a value.
import type { Node } from "oxc-parser";
import { nameOf, nodesIn, type Source, sourcesWith, stringOf } from "./syntax.ts";

export interface Metric {
  readonly name: string;
  readonly help: string;
  readonly type: string;
  /** The metric's own labels, excluding the ones that every metric has. */
  readonly labels: readonly string[];
  readonly topic: string;
}

/** Maps each function that defines a metric table to its heading in the reference. */
const topics: Readonly<Record<string, string>> = {
  raftMetrics: "Raft",
  healthMetrics: "Health",
  archiveMetrics: "Archive",
  measuredMetrics: "Durations and counts",
  stateMetrics: "State",
  databaseMetrics: "SQLite database",
};

export function allMetrics(): Metric[] {
  const metrics = sourcesWith(/\bMetricTable\b/).flatMap(metricsIn);
  const order = [...Object.values(topics), "Server and process"];
  return metrics.toSorted((a, b) => order.indexOf(a.topic) - order.indexOf(b.topic));
}

/** Finds `MetricTable` entries, which have the form `name: [help, read, type]`. */
function metricsIn({ program }: Source): Metric[] {
  return program.body.flatMap((statement) => {
    const table = statement.type === "FunctionDeclaration" ? nameOf(statement.id) : undefined;
    const topic = topics[table ?? ""] ?? "Server and process";
    const scope = nodesIn(statement);
    return scope.flatMap((node) => {
      if (node.type !== "Property" || node.value.type !== "ArrayExpression") return [];
      const name = nameOf(node.key) ?? "";
      const [first, read, declared] = node.value.elements;
      const help = stringOf(first);
      if (!name.includes("_") || help === undefined || !read) return [];
      const type = stringOf(declared) ?? (name.endsWith("_total") ? "counter" : "gauge");
      return [{ name, help, type, topic, labels: [...new Set(labelsOf(read, scope))] }];
    });
  });
}

/**
 * Finds a metric's labels by looking for `by(label, …)` and `[labels, value]` in its read function
 * and in any helpers that function uses.
 */
function labelsOf(read: Node, scope: readonly Node[]): string[] {
  const variables = scope.filter((node) => node.type === "VariableDeclarator");
  return nodesIn(read).flatMap((node) => {
    if (node.type === "CallExpression" && nameOf(node.callee) === "by") {
      return stringOf(node.arguments[0]) ?? [];
    }
    if (node.type === "ArrayExpression" && node.elements[0]?.type === "ObjectExpression") {
      const { properties } = node.elements[0];
      return properties.flatMap((each) => ("key" in each ? (nameOf(each.key) ?? []) : []));
    }
    if (node.type !== "Identifier") return [];
    const used = variables.find(({ id }) => nameOf(id) === node.name);
    if (used?.init?.type !== "ArrowFunctionExpression") return [];
    // Remove the function from scope, so that we don't loop forever if it's recursive.
    const others = variables.filter((each) => each !== used);
    return labelsOf(used.init, others);
  });
}
