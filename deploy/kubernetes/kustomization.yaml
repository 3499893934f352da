# Follow Quorate's docs/deploy/kubernetes.md to create the certificates and secrets listed below.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: quorate
resources: [namespace.yaml, addresses.yaml, nodes.yaml, backup.yaml]

images:
  # Build ../Dockerfile, push the image to your registry, and set newName to match.
  - { name: quorate, newName: registry.example/quorate, newTag: "0.2.4" }

# Keep the generated secrets' names stable, so that running nodes pick up new tokens and
# certificates without a restart.
generatorOptions: { disableNameSuffixHash: true }
configMapGenerator:
  - { name: quorate, files: [cluster.json] }
secretGenerator:
  - { name: quorate-backup, files: [backup.token, tls/ca.pem] }
  - name: quorate-tls
    files: [tls/ca.pem, tls/server.pem, tls/server-key.pem, tls/peers.secret]
