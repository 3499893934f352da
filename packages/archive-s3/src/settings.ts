// Reads the endpoint, region and defaults mode from the same places as the AWS SDK. We can't leave
// this to the SDK, because it treats some empty variables as set, and it asks the EC2 metadata
// service even when there's a custom endpoint. An EC2 instance's region and role say nothing about
// such an endpoint, and outside EC2, the service's address could belong to anyone.

import type { S3ClientConfig } from "@aws-sdk/client-s3";
import type { S3ArchiveOptions } from "./options.ts";

type DefaultsMode = Extract<S3ClientConfig["defaultsMode"], string>;
type Settings = {
  readonly endpoint: string | undefined;
  readonly region: string;
  readonly defaultsMode: DefaultsMode;
};

/** The SDK insists on a region, even though most S3-compatible servers don't use one. */
const LAST_RESORT = "us-east-1";

export async function readSettings(options: S3ArchiveOptions): Promise<Settings> {
  const config = await import("@smithy/core/config");
  const { configFile, credentialsFile } = await config.loadSharedConfigFiles({ ignoreCache: true });
  const name = config.getProfileName({});
  const profile = { ...credentialsFile[name], ...configFile[name] };
  const { env } = process;
  const setting = (key: string) => env[`AWS_${key.toUpperCase()}`] || profile[key] || undefined;

  const services = configFile[`services.${profile["services"]}`];
  const configuredEndpoint =
    env["AWS_ENDPOINT_URL_S3"] ||
    env["AWS_ENDPOINT_URL"] ||
    services?.["s3.endpoint_url"] ||
    setting("endpoint_url");
  const ignoresConfigured = setting("ignore_configured_endpoint_urls") === "true";
  const endpoint = options.endpoint ?? (ignoresConfigured ? undefined : configuredEndpoint);

  // For the region alone, the SDK prefers the credentials file to the config file.
  const configuredRegion =
    env["AWS_REGION"] ||
    credentialsFile[name]?.["region"] ||
    profile["region"] ||
    env["AWS_DEFAULT_REGION"] ||
    undefined;
  const region =
    options.region ??
    configuredRegion ??
    (endpoint === undefined ? await instanceRegion() : LAST_RESORT);

  // The cast is safe because the SDK validates the mode. "auto" looks up the instance's region.
  const mode = (setting("defaults_mode")?.toLowerCase() ?? "legacy") as DefaultsMode;
  const defaultsMode = mode === "auto" && endpoint !== undefined ? "standard" : mode;
  return { endpoint, region, defaultsMode };
}

async function instanceRegion(): Promise<string> {
  const config = await import("@smithy/core/config");
  const region = config.loadConfig({
    environmentVariableSelector: () => undefined,
    configFileSelector: () => undefined,
    default: config.NODE_REGION_CONFIG_OPTIONS.default,
  });
  return region().catch(() => LAST_RESORT);
}
