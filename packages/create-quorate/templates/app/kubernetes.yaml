# Nodes must find each other before they can be ready, so this name lists all of them.
apiVersion: v1
kind: Service
metadata: { name: seats-peers }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: seats }
  ports: [{ name: peer, port: 7100 }]
---
# The address for callers. It lists only nodes that are ready.
apiVersion: v1
kind: Service
metadata: { name: seats }
spec:
  selector: { app.kubernetes.io/name: seats }
  ports: [{ name: http, port: 80, targetPort: http }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: seats }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: seats }
---
# A StatefulSet, for its volumes. Without volumes, the bookings are lost when all pods stop.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: seats }
spec:
  serviceName: seats-peers
  replicas: 3
  # No pod is ready before three have bootstrapped the cluster. Updates still replace one at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app.kubernetes.io/name: seats }
  template:
    metadata:
      labels: { app.kubernetes.io/name: seats }
    spec:
      # After SIGTERM, a node hands over its leadership and its vote.
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: seats }
      containers:
        - name: seats
          # Replace it with the image in your registry.
          image: seats:0.1.0
          env: [{ name: QUORATE_PEERS, value: "seats-peers:7100" }]
          # QUORATE_SECRET and QUORATE_BOOTSTRAP_UNTIL: see the README.
          envFrom: [{ secretRef: { name: seats } }]
          ports: [{ name: http, containerPort: 8080 }, { name: peer, containerPort: 7100 }]
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
          # Requests still arrive until the Service has dropped this pod.
          lifecycle: { preStop: { exec: { command: [sleep, "5"] } } }
          # No limit of CPU: a throttled leader misses heartbeats.
          resources:
            requests: { cpu: 250m, memory: 512Mi }
            limits: { memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts: [{ name: data, mountPath: /data }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 5Gi } }
