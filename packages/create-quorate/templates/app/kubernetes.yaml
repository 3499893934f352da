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
apiVersion: v1
kind: ConfigMap
metadata: { name: seats }
data: { QUORATE_PEERS: "seats-peers:7100" }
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
      # A Service named quorate would add variables that begin with QUORATE_.
      enableServiceLinks: false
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
          # The secret has the variables of .env: see the README.
          envFrom: [{ secretRef: { name: seats } }, { configMapRef: { name: seats } }]
          ports: [{ name: http, containerPort: 8080 }, { name: peer, containerPort: 7100 }]
          # Restarts an empty node that waits for a cluster, if its variables have changed. A node
          # that has data, or is too busy to respond, passes.
          livenessProbe:
            exec:
              command:
                - sh
                - -c
                - |
                  # Kubernetes creates the second file at each start of the container.
                  [ /settings -nt /dev/termination-log ] || exit 0
                  url='http://127.0.0.1:8101/livez?settings=changed'
                  ! timeout 10 node --eval "console.log((await fetch('$url')).status)" | grep 503
            timeoutSeconds: 60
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
          volumeMounts: [{ name: data, mountPath: /data }, { name: settings, mountPath: /settings }]
      volumes:
        # Only for the liveness probe: a volume shows a change, but variables do not.
        - name: settings
          projected:
            sources: [{ secret: { name: seats } }, { configMap: { name: seats } }]
            defaultMode: 0440
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 5Gi } }
