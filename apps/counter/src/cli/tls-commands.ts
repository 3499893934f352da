// quorate tls init|rotate|show

import { readFileSync } from "node:fs";
import { type Command, Option } from "commander";
import type { InitOptions, InitResult } from "../tls/init.ts";
import type { CertificateFacts } from "../tls/show.ts";
import { loadConfigNames } from "../config/load.ts";
import { UsageError } from "./failure.ts";
import type { CliIo } from "./io.ts";
import { addClusterOptions, outputOption, reportOf, valuesOf } from "./options.ts";

const defaultDays = "365";

type InitValues = {
  readonly directory: string;
  readonly config?: string;
  readonly cluster?: string;
  readonly nodes?: string;
  readonly hosts?: string;
  readonly clients?: string;
  readonly days: string;
  readonly renew?: true;
};

/** Adds the commands about certificates. */
export function addTlsCommands(program: Command, io: CliIo): void {
  const tls = program.command("tls").description("create, replace and show certificates for nodes and clients");

  tls
    .command("init")
    .description("create a certificate authority and a certificate per node, if missing; for development")
    .option("--directory <folder>", "folder of the files", "tls")
    .option("--config <file>", "configuration file with the names of the cluster and its nodes")
    .option("--cluster <name>", "name of the cluster")
    .option("--nodes <id,id>", "ids of the nodes")
    .option("--hosts <host,host>", "host names and IP addresses for HTTPS, besides those in the configuration")
    .option("--clients <name,name>", "also create certificates for these clients")
    .option("--days <n>", "days for which the nodes' certificates are valid, 1 to 3650", defaultDays)
    .option("--renew", "replace existing certificates too")
    .addOption(outputOption())
    .action(async (values: InitValues, command: Command) => {
      // Loaded only here: no other command makes certificates.
      const { initTls } = await import("../tls/init.ts");
      const { directory } = values;
      const made = await initTls({
        directory,
        ...whoseOf(values),
        validDays: daysOf(values.days),
        renew: values.renew === true,
      });
      if (valuesOf(command).output === "json") io.stdout(`${JSON.stringify({ schemaVersion: 1, ...made })}\n`);
      else io.stdout(describeMade(made));
    });

  addRotateCommand(tls, io);

  tls
    .command("show <file>")
    .description("print the node names in a certificate file, and when the certificates expire")
    .addOption(outputOption())
    .action(async (file: string, _values: unknown, command: Command) => {
      const { describeCertificates } = await import("../tls/show.ts");
      const certificates = describeCertificates(readFileSync(file, "utf8"), file);
      const isJson = valuesOf(command).output === "json";
      if (isJson) io.stdout(`${JSON.stringify({ schemaVersion: 1, certificates })}\n`);
      else io.stdout(certificates.map(describeCertificate).join(""));
    });
}

function addRotateCommand(tls: Command, io: CliIo): void {
  addClusterOptions(tls.command("rotate"))
    .description("replace the authority and all certificates of a running cluster; waits up to 5 minutes at each step")
    .option("--directory <folder>", "folder of quorate tls init", "tls")
    .option("--copy <command>", "shell command that copies the files to nodes and clients; runs at each step")
    .addOption(new Option("--until <step>", "stop after this step, to update clients").choices(["1", "2"]))
    .option("--days <n>", "days for which the new certificates are valid, 1 to 3650", defaultDays)
    .action(async (values: { readonly directory: string; readonly days: string }, command: Command) => {
      const { rotateAuthority } = await import("./tls-rotation.ts");
      const steps = await rotateAuthority(io, { ...values, ...valuesOf(command), validDays: daysOf(values.days) });
      const text = steps === 3 ? "The authority is replaced." : "Update the clients, then run this command again.";
      io.stdout(reportOf(command, { steps }, `${text}\n`));
    });
}

function describeCertificate({ name, validUntil, usableUntil }: CertificateFacts): string {
  const limit = usableUntil === validUntil ? "" : `, usable until ${usableUntil}: a certificate that signed it expires`;
  return `${name}  until ${validUntil}${limit}\n`;
}

function whoseOf({
  config,
  cluster,
  nodes,
  hosts,
  clients,
}: InitValues): Pick<InitOptions, "cluster" | "nodes" | "hostsOf" | "clients"> {
  const named = config === undefined ? undefined : loadConfigNames(config);
  const whose = { cluster: cluster ?? named?.cluster, nodes: nodes?.split(",") ?? named?.nodes };
  if (whose.cluster === undefined || whose.nodes === undefined) {
    throw new UsageError(
      "The names of the cluster and its nodes are missing.",
      "Add --config FILE, or --cluster NAME and --nodes n1,n2,n3.",
    );
  }
  const hostsOf = (id: string): readonly string[] => [...(named?.hostsOf(id) ?? []), ...(hosts?.split(",") ?? [])];
  return { cluster: whose.cluster, nodes: whose.nodes, hostsOf, clients: clients?.split(",") ?? [] };
}

function daysOf(text: string): number {
  const days = Number(text);
  if (Number.isInteger(days) && days >= 1 && days <= 3650) return days;
  throw new UsageError(
    `--days must be a whole number from 1 to 3650, not "${text}".`,
    `The default is ${defaultDays}.`,
  );
}

function describeMade({ ca, caKey, isNewAuthority, nodes, clients }: InitResult): string {
  const lines = nodes.map(({ id, cert, key, isNew }) => {
    const transport = { type: "tcp", tls: { ca, cert, key } };
    return `${id}  ${isNew ? "created" : "kept"}  "transport": ${JSON.stringify(transport)}`;
  });
  for (const { id, cert, key, isNew } of clients)
    lines.push(`${id}  ${isNew ? "created" : "kept"}  --cert-file ${cert} --key-file ${key}`);
  const authority = `ca  ${isNewAuthority ? "created" : "kept"}  ${ca}; do not copy ${caKey} to any node: it can sign certificates for new members`;
  return [authority, ...lines, ""].join("\n");
}
