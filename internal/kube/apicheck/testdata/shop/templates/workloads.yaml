apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-web
  labels: {app.kubernetes.io/name: web, app.kubernetes.io/version: 1.4.2}
  annotations: {example.test/owner: shop}
spec:
  replicas: 2
  minReadySeconds: 5
  progressDeadlineSeconds: 300
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 0}
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web, tier: front}
      annotations: {prometheus.io/scrape: "true"}
    spec:
      serviceAccountName: shop
      priorityClassName: shop-high
      terminationGracePeriodSeconds: 45
      imagePullSecrets: [{name: registry}]
      nodeSelector: {kubernetes.io/os: linux}
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 2000
        seccompProfile: {type: RuntimeDefault}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions: [{key: kubernetes.io/arch, operator: In, values: [amd64, arm64]}]
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 50
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: web}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: web}
      initContainers:
        - name: proxy
          image: {{ .Values.image }}
          restartPolicy: Always
          startupProbe:
            tcpSocket: {port: 15000}
      containers:
        - name: web
          image: {{ .Values.image }}
          imagePullPolicy: IfNotPresent
          args: [serve, --port=8080]
          ports:
            - {name: http, containerPort: 8080}
            - {name: metrics, containerPort: 9090, protocol: TCP}
          envFrom: [{prefix: SHOP_, configMapRef: {name: settings}}]
          env:
            - {name: PASSWORD, value: {{ quote .Values.password }}}
            - {name: TOKEN, valueFrom: {secretKeyRef: {name: login, key: password}}}
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
          resources: {{ toJson .Values.resources }}
          readinessProbe:
            httpGet: {path: /ready, port: http, httpHeaders: [{name: Accept, value: text/plain}]}
            periodSeconds: 5
            successThreshold: 2
          livenessProbe:
            grpc: {port: 9090}
            initialDelaySeconds: 10
          lifecycle:
            preStop: {sleep: {seconds: 5}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: settings, mountPath: /etc/shop/shop.ini, subPath: shop.ini, readOnly: true}
            - {name: scratch, mountPath: /tmp}
            - {name: identity, mountPath: /var/run/shop}
      volumes:
        - name: settings
          configMap: {name: settings, defaultMode: 420, items: [{key: shop.ini, path: shop.ini}]}
        - name: scratch
          emptyDir: {medium: Memory, sizeLimit: 64Mi}
        - name: identity
          projected:
            sources:
              - serviceAccountToken: {path: token, expirationSeconds: 3600}
              - secret: {name: tls}
              - downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-db
spec:
  serviceName: db
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {partition: 1}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Delete}
  selector:
    matchExpressions: [{key: app, operator: In, values: [db]}]
  template:
    metadata:
      labels: {app: db}
    spec:
      containers:
        - name: db
          image: {{ .Values.image }}
          resources: {{ toJson .Values.resources }}
          livenessProbe:
            exec: {command: [db, ping]}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: fast
        resources:
          requests: {storage: 8Gi}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ .Release.Name }}-agent
spec:
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 10%}
  selector:
    matchLabels: {app: agent}
  template:
    metadata:
      labels: {app: agent}
    spec:
      hostNetwork: true
      hostPID: true
      dnsPolicy: ClusterFirstWithHostNet
      tolerations:
        - {operator: Exists}
        - {key: dedicated, operator: Equal, value: shop, effect: NoExecute, tolerationSeconds: 60}
      containers:
        - name: agent
          image: {{ .Values.image }}
          ports: [{name: stats, containerPort: 8125, hostPort: 8125, protocol: UDP}]
          securityContext: {privileged: true}
          volumeMounts: [{name: logs, mountPath: /logs, mountPropagation: Bidirectional}]
      volumes:
        - name: logs
          hostPath: {path: /var/log, type: Directory}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: {{ .Release.Name }}-worker
spec:
  replicas: 1
  selector:
    matchLabels: {app: worker}
  template:
    metadata:
      labels: {app: worker}
    spec:
      containers: [{name: worker, image: {{ quote .Values.image }}}]
      volumes:
        - name: work
          ephemeral:
            volumeClaimTemplate:
              spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}-check
spec:
  restartPolicy: Never
  activeDeadlineSeconds: 600
  hostname: check
  hostAliases: [{ip: 192.0.2.7, hostnames: [db.example.test]}]
  dnsPolicy: None
  dnsConfig:
    nameservers: [192.0.2.53]
    searches: [example.test]
    options: [{name: ndots, value: "2"}]
  securityContext:
    sysctls: [{name: net.core.somaxconn, value: "1024"}]
  tolerations: [{key: dedicated, operator: Exists, effect: NoSchedule}]
  containers:
    - name: check
      image: {{ .Values.image }}
      command: [check]
      resources:
        limits: {memory: 64Mi, example.test/gpu: 1}
      volumeMounts: [{name: files, mountPath: /files}]
  volumes:
    - name: files
      persistentVolumeClaim: {claimName: files}
    - name: login
      secret: {secretName: login, defaultMode: 256}
