# Takes a backup every hour. See Quorate's docs/operate/backup-files.md for details.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: quorate-backups }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 20Gi } }
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: quorate-backup }
spec:
  schedule: "0 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      activeDeadlineSeconds: 2700
      template:
        metadata:
          labels: { quorate-client: "true" }
        spec:
          restartPolicy: Never
          serviceAccountName: quorate
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            fsGroup: 1000
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: backup
              image: quorate
              args: [backup, /backups, --keep, "24", --keep-daily, "14"]
              env:
                - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
                - { name: QUORATE_ENDPOINTS, value: "https://quorate.$(NAMESPACE).svc:8101" }
                - { name: QUORATE_CA_FILE, value: ca.pem }
                - { name: QUORATE_TOKEN_FILE, value: backup.token }
              resources:
                requests: { cpu: 100m, memory: 256Mi }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              volumeMounts:
                - { name: backups, mountPath: /backups }
                - { name: credentials, mountPath: /etc/quorate }
          volumes:
            - { name: backups, persistentVolumeClaim: { claimName: quorate-backups } }
            - { name: credentials, secret: { secretName: quorate-backup, defaultMode: 0440 } }
