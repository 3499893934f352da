# A headless Service for peer discovery. It includes pods that aren't ready yet, because nodes have
# to find each other before they can become ready.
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
# Clients connect to this Service, which only routes to nodes that are ready.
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
# A StatefulSet gives each pod a persistent volume, so the bookings survive even if every pod stops.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: seats }
spec:
  serviceName: seats-peers
  replicas: 3
  # Start the pods in parallel, because none of them is ready until all three have bootstrapped the
  # cluster. Rolling updates still replace one pod at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app.kubernetes.io/name: seats }
  template:
    metadata:
      labels: { app.kubernetes.io/name: seats }
    spec:
      # Give the node time to hand off its leadership and its vote after SIGTERM.
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      # Otherwise a Service named "quorate" would inject QUORATE_* environment variables.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: seats }
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: seats }
      containers:
        - name: seats
          # Replace this with the image in your registry.
          image: seats:0.1.0
          # The secret holds the environment variables from .env (see the README).
          envFrom: [{ secretRef: { name: seats } }, { configMapRef: { name: seats } }]
          ports: [{ name: http, containerPort: 8080 }, { name: peer, containerPort: 7100 }]
          # Restarts an empty node that's waiting for a cluster if its settings have changed. The
          # probe still passes if the node has data or is too busy to respond.
          livenessProbe:
            exec:
              command:
                - sh
                - -c
                - |
                  # Kubernetes recreates /dev/termination-log every time the container starts.
                  [ /settings -nt /dev/termination-log ] || exit 0
                  url='http://127.0.0.1:8101/livez?settings=changed'
                  ! timeout 10 node --eval "console.log((await fetch('$url')).status)" | grep 503
            timeoutSeconds: 60
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
          # Delay shutdown, because requests keep arriving until the Service removes this pod.
          lifecycle: { preStop: { exec: { command: [sleep, "5"] } } }
          # Don't set a CPU limit, because a throttled leader will miss heartbeats.
          resources:
            requests: { cpu: 250m, memory: 512Mi }
            limits: { memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts: [{ name: data, mountPath: /data }, { name: settings, mountPath: /settings }]
      volumes:
        # Mounted only so that the liveness probe can detect changes. Unlike environment variables,
        # volumes are updated while the pod is running.
        - name: settings
          projected:
            sources: [{ secret: { name: seats } }, { configMap: { name: seats } }]
            defaultMode: 0440
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 5Gi } }
