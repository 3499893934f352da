// Finds the credentials for a custom endpoint. This is the SDK's default chain without its last
// step, which would ask the EC2 metadata service and send the instance's session token to that
// endpoint.

import type { S3ClientConfig } from "@aws-sdk/client-s3";

type ProviderOptions = {
  readonly ignoreCache: boolean;
  readonly clientConfig: Pick<S3ClientConfig, "defaultsMode">;
};

export async function endpointCredentials(
  options: ProviderOptions,
): Promise<NonNullable<S3ClientConfig["credentials"]>> {
  const providers = await import("@aws-sdk/credential-providers");
  const { CredentialsProviderError } = await import("@smithy/core/config");
  const { env } = process;
  const isInContainer =
    env["AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"] || env["AWS_CONTAINER_CREDENTIALS_FULL_URI"];
  return providers.createCredentialChain(
    // As in the SDK, choosing a profile overrides any keys in the environment.
    ...(env["AWS_PROFILE"] ? [] : [providers.fromEnv()]),
    providers.fromIni(options),
    providers.fromProcess(options),
    providers.fromTokenFile(options),
    ...(isInContainer ? [providers.fromHttp({})] : []),
    async () => {
      throw new CredentialsProviderError(
        "no credentials were found, and an EC2 instance's role isn't used with a custom endpoint",
        { tryNextLink: false },
      );
    },
  );
}
