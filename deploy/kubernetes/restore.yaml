# A temporary pod for restoring a backup (see Quorate's docs/operate/restore.md). It isn't listed in
# kustomization.yaml because it needs exclusive access to the first node's volume.
apiVersion: v1
kind: Pod
metadata: { name: restore }
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  serviceAccountName: quorate
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: { type: RuntimeDefault }
  containers:
    - name: restore
      # Use the same image as in kustomization.yaml.
      image: registry.example/quorate:0.2.4
      command: [sleep, infinity]
      envFrom: [{ secretRef: { name: quorate-archive, optional: true } }]
      resources:
        requests: { cpu: 500m, memory: 2Gi }
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ALL] }
      volumeMounts:
        - { name: data, mountPath: /var/lib/quorate }
        - { name: backups, mountPath: /backups }
  volumes:
    - { name: data, persistentVolumeClaim: { claimName: data-quorate-0 } }
    - { name: backups, persistentVolumeClaim: { claimName: quorate-backups } }
