# Generated from config/base/deployment.yaml by make generate. Do not edit.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: apl-webhook
  namespace: apl-webhook
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: apl-webhook
  strategy:
    type: RollingUpdate
    rollingUpdate: # both replicas serve until new ones do
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: apl-webhook
      annotations:
        kubectl.kubernetes.io/default-container: webhook
    spec:
      serviceAccountName: apl-webhook
      priorityClassName: system-cluster-critical # what it guards cannot be changed while it is down
      terminationGracePeriodSeconds: 30 # it serves on for 10 s after it is told to go, and finishes what it has
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: apl-webhook
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: apl-webhook
      containers:
        - name: webhook
          image: apl-webhook
          imagePullPolicy: IfNotPresent
          args:
            - --mode=$(MODE)
          env:
            - name: MODE
              value: enforce
            - name: GOMEMLIMIT
              value: 460MiB
          ports:
            - name: webhook
              containerPort: 9443
            - name: health
              containerPort: 8081
            - name: metrics
              containerPort: 8080
          readinessProbe:
            httpGet:
              path: /readyz
              port: health
            periodSeconds: 5
            failureThreshold: 2
          livenessProbe:
            httpGet:
              path: /healthz
              port: health
            initialDelaySeconds: 10
            periodSeconds: 10
            failureThreshold: 6
          resources:
            requests:
              cpu: 50m
              memory: 128Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: apl-webhook
  namespace: apl-webhook
spec:
  minAvailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow # a broken pod never holds up a node's maintenance
  selector:
    matchLabels:
      app.kubernetes.io/name: apl-webhook
