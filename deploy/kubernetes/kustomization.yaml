# docs/deploy/kubernetes.md of Quorate has the commands that create the missing files.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: quorate
resources: [namespace.yaml, addresses.yaml, nodes.yaml, backup.yaml]

images:
  # Build ../Dockerfile, push the image, and set newName to its name.
  - { name: quorate, newName: registry.example/quorate, newTag: "0.1.0" }

# The generated secrets keep their names, so that running nodes load changed tokens and certificates
# without a restart.
generatorOptions: { disableNameSuffixHash: true }
configMapGenerator:
  - { name: quorate, files: [cluster.json] }
secretGenerator:
  - { name: quorate-backup, files: [backup.token, tls/ca.pem] }
  - name: quorate-tls
    files: [tls/ca.pem, tls/server.pem, tls/server-key.pem, tls/peers.secret]
