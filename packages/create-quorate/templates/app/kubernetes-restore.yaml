# A temporary pod for restoring the first node's volume. Stop every node first (see the README).
apiVersion: v1
kind: Pod
metadata: { name: seats-restore }
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: { type: RuntimeDefault }
  containers:
    - name: restore
      # Use the same image as in kubernetes.yaml.
      image: seats:0.1.0
      command: [sleep, infinity]
      envFrom: [{ secretRef: { name: seats } }]
      resources:
        requests: { cpu: 250m, memory: 512Mi }
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ALL] }
      volumeMounts: [{ name: data, mountPath: /data }]
  volumes: [{ name: data, persistentVolumeClaim: { claimName: data-seats-0 } }]
