# Written by kubectl apl 3f7f62c-dirty on 2026-12-25T23:23:38Z, before it moved what is below to git.
# Applications as they were declared in the cluster, with their inline values: keep this file as you keep passwords.
# Put them back:  kubectl apl rollback -f THIS-FILE
# kubectl apply does not: spec.sources would stay, and win over spec.source.
# It is whole if it ends with: # End of the backup.
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  annotations:
    apl.io/backup: "{\"uid\":\"96622592-88a2-455d-96f2-541d17493ecc\",\"sourceOwners\":[{\"name\":\"kubectl-client-side-apply\",\"operation\":\"Update\"}],\"rootApp\":\"gitops-ns-argocd\",\"files\":{\"env/values/docs/wiki/values.custom.yaml\":\"c37786c00b7b305853f9f21b1582cd1d2676a020fda4c050347602f601ecb279\",\"env/values/docs/wiki/values.managed.yaml\":\"cf90e376517f827864c16b0a2d92e91359c69bb8375388b3848f0741533ec70b\"}}"
    argocd.argoproj.io/sync-options: SkipDryRunOnMissingResource=true
    link.argocd.argoproj.io/external-link: https://docs.apl.example.test
    notifications.argoproj.io/subscribe.on-sync-failed.chat: docs-team
  finalizers:
  - resources-finalizer.argocd.argoproj.io/background
  labels:
    otomi.io/app: managed
    owner: docs
  name: docs-wiki
  namespace: argocd
spec:
  destination:
    name: in-cluster
    namespace: docs
  info:
  - name: Handbook
    value: https://docs.apl.example.test/handbook
  - name: On call
    value: docs@example.test
  project: default
  source:
    helm:
      kubeVersion: 1.31.0
      parameters:
      - name: replicas
        value: "3"
      - forceString: true
        name: image.tag
        value: "2.50"
      - name: "ingress.hosts[0].host"
        value: wiki.apl.example.test
      - name: "ingress.annotations.router\\.example\\.test/body-size"
        value: 64m
      - name: labels.application
        value: "$ARGOCD_APP_NAME"
      passCredentials: true
      releaseName: wiki
      skipTests: true
      values: |
        ingress:
            annotations:
                router.example.test/auth-url: http://auth.access.svc.cluster.local/verify
            enabled: true
            hosts:
                - host: docs.apl.example.test
                  path: /
        labels:
            app.kubernetes.io/part-of: docs
        replicas: 1
        resources:
            limits:
                cpu: 500m
                memory: 512Mi
            requests:
                cpu: 50m
                memory: 128Mi
        storage:
            class: block-retain
            size: 10Gi
      version: v3
    path: charts/wiki
    repoURL: https://git.example.test/platform/apl-core.git
    targetRevision: v6.2.0
  syncPolicy:
    retry:
      backoff:
        duration: 10s
        factor: 2
        maxDuration: 3m0s
      limit: 4
    syncOptions:
    - CreateNamespace=true
    - ApplyOutOfSyncOnly=true
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  annotations:
    apl.io/backup: "{\"uid\":\"777e44c3-52a9-472c-ad38-7ad207cc912c\",\"rootApp\":\"gitops-ns-argocd\",\"files\":{\"env/values/edge-router/edge-crds/values.custom.yaml\":\"ca3d163bab055381827226140568f3bef7eaac187cebd76878e0b63e9e442356\",\"env/values/edge-router/edge-crds/values.managed.yaml\":\"ca3d163bab055381827226140568f3bef7eaac187cebd76878e0b63e9e442356\"}}"
    argocd.argoproj.io/compare-options: ServerSideDiff=true,IncludeMutationWebhook=true
    argocd.argoproj.io/sync-wave: "-5"
  finalizers:
  - resources-finalizer.argocd.argoproj.io
  labels:
    otomi.io/app: managed
  name: edge-router-edge-crds
  namespace: argocd
spec:
  destination:
    namespace: edge-router
    server: https://kubernetes.default.svc
  project: default
  revisionHistoryLimit: 2
  source:
    helm:
      releaseName: edge-crds
      values: ""
    path: charts/edge-crds
    repoURL: https://git.example.test/platform/apl-core.git
    targetRevision: v6.2.0
  syncPolicy:
    automated:
      allowEmpty: false
      prune: false
      selfHeal: true
    syncOptions:
    - ServerSideApply=true
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  annotations:
    apl.io/backup: "{\"uid\":\"311de632-e129-4855-aeca-39b13bbb55b1\",\"rootApp\":\"gitops-ns-argocd\",\"files\":{\"env/values/edge-router/edge-router/values.custom.yaml\":\"ca3d163bab055381827226140568f3bef7eaac187cebd76878e0b63e9e442356\",\"env/values/edge-router/edge-router/values.managed.yaml\":\"6a79567252d812a1e71e010a1b2d68c1c9802d5bb5bf5f793381cb3546519e79\"}}"
    argocd.argoproj.io/compare-options: ServerSideDiff=true,IncludeMutationWebhook=true
  finalizers:
  - resources-finalizer.argocd.argoproj.io
  labels:
    otomi.io/app: managed
  name: edge-router-edge-router
  namespace: argocd
spec:
  destination:
    namespace: edge-router
    server: https://kubernetes.default.svc
  ignoreDifferences:
  - group: apps
    jsonPointers:
    - /spec/replicas
    kind: Deployment
    name: edge-router
    namespace: edge-router
  - group: autoscaling
    kind: HorizontalPodAutoscaler
    managedFieldsManagers:
    - kube-controller-manager
  project: default
  revisionHistoryLimit: 2
  source:
    helm:
      releaseName: edge-router
      skipCrds: true
      values: |
        autoscaling:
            enabled: true
            maxReplicas: 10
            minReplicas: 2
        config:
            proxy-body-size: 32m
            server-tokens: "false"
            use-forwarded-headers: "true"
        imagePullSecrets:
            - name: platform-pullsecret-global
        metrics:
            enabled: true
        resources:
            limits:
                cpu: "1"
                memory: 512Mi
            requests:
                cpu: 100m
                memory: 128Mi
        service:
            annotations:
                loadbalancer.example.test/proxy-protocol: v2
                loadbalancer.example.test/throttle: "20"
            externalTrafficPolicy: Local
        tcp:
            2222: code/code-ssh:22
        tolerations:
            - effect: NoSchedule
              key: dedicated
              operator: Equal
              value: edge
    path: charts/edge-router
    repoURL: https://git.example.test/platform/apl-core.git
    targetRevision: v6.2.0
  syncPolicy:
    automated:
      allowEmpty: false
      prune: true
      selfHeal: true
    syncOptions:
    - ServerSideApply=true
    - RespectIgnoreDifferences=true
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  annotations:
    apl.io/backup: "{\"uid\":\"193fc5e1-7234-4419-ae89-32e63330a10c\",\"rootApp\":\"gitops-ns-argocd\",\"files\":{\"env/values/mail/mailer-cache/values.custom.yaml\":\"ae5d54c09bb2f656a4ca6dbd2151eba3c53804a96d45d3c1c691741e24ca9523\",\"env/values/mail/mailer-cache/values.managed.yaml\":\"fb36ac53e9212e02b01bd732453591b4d65936ba393758c1b07884d16ee8627f\"}}"
    argocd.argoproj.io/compare-options: ServerSideDiff=true,IncludeMutationWebhook=true
    argocd.argoproj.io/sync-options: Prune=confirm
  finalizers:
  - resources-finalizer.argocd.argoproj.io
  labels:
    otomi.io/app: managed
  name: mail-mailer-cache
  namespace: argocd
spec:
  destination:
    namespace: mail
    server: https://kubernetes.default.svc
  ignoreDifferences:
  - group: apps
    jqPathExpressions:
    - ".spec.volumeClaimTemplates[].apiVersion"
    - ".spec.volumeClaimTemplates[].kind"
    kind: StatefulSet
  project: default
  revisionHistoryLimit: 2
  source:
    helm:
      releaseName: mailer-cache
      skipSchemaValidation: true
      valuesObject:
        architecture: replication
        auth:
          enabled: true
          existingSecret: mailer-cache
          existingSecretPasswordKey: cache-password
        config:
          maxmemory-policy: allkeys-lru
          save: null
        maxMemory: 268435456
        persistence:
          enabled: true
          size: 2Gi
          storageClass: fast-ssd
        podAnnotations:
          prometheus.io/port: "9121"
          prometheus.io/scrape: "true"
        replica:
          count: 3
        resources:
          limits:
            cpu: 250m
            memory: 512Mi
          requests:
            cpu: 25m
            memory: 64Mi
    path: charts/keyval
    repoURL: https://git.example.test/platform/apl-core.git
    targetRevision: v6.2.0
  syncPolicy:
    automated:
      prune: true
      selfHeal: true
    syncOptions:
    - ServerSideApply=true
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  annotations:
    apl.io/backup: "{\"uid\":\"a83348e4-65a6-41e3-9cba-77682578b823\",\"sourceOwners\":[{\"name\":\"apl-operator\",\"operation\":\"Apply\"}],\"trackedBy\":\"root\",\"rootApp\":\"gitops-ns-argocd\",\"files\":{\"env/values/observe/telemetry/values.custom.yaml\":\"15a34b48818752dd2d2162e263dc6c6f39a35b1e1873fc29fb2573a5270d7b59\",\"env/values/observe/telemetry/values.managed.yaml\":\"2f40e60454b2ff53adc4c9a6baccaff12fb5134318dda36cb419c856498f3678\"}}"
    argocd.argoproj.io/compare-options: ServerSideDiff=true,IncludeMutationWebhook=true
  finalizers:
  - resources-finalizer.argocd.argoproj.io
  labels:
    otomi.io/app: managed
    platform.example.test/tier: gold
  name: observe-telemetry
  namespace: argocd
spec:
  destination:
    namespace: observe
    server: https://kubernetes.default.svc
  ignoreDifferences:
  - group: apps
    jqPathExpressions:
    - ".spec.volumeClaimTemplates[].apiVersion"
    - ".spec.volumeClaimTemplates[].kind"
    kind: StatefulSet
  project: default
  revisionHistoryLimit: 5
  source:
    helm:
      apiVersions:
      - monitoring.example.test/v1
      namespace: observe
      releaseName: telemetry
      values: |
        # Edited by the observability team; the platform's own settings come first.
        agent:
            enabled: true
            kernelTracing: on
            resources:
                limits:
                    cpu: 500m
                    memory: 256Mi
                requests:
                    cpu: 50m
                    memory: 64Mi
        alerting:
            receivers:
                - default
                # the night shift reads its own channel
                - night-shift
            repeatInterval: 3h
            templates:
                summary: "{{ $labels.namespace }}/{{ $labels.pod }}: {{ $value | humanize }} restarts"
        collector:
            args:
                - --web.listen=:9090
                - --log.level=debug # until OPS-1182 is closed
                - --feature=native-histograms
            env:
                - name: COLLECTOR_JSON_LOGS
                  value: yes
                - name: COLLECTOR_HEADERS
                  value: 'X-Zone: "08"'
            externalLabels:
                cluster: apl-demo
                region: eu-central
                zone: '08'
            extraConfig: |
                # the power supplies have no exporter in the cluster
                scrape_configs:
                  - job_name: 'office-ups'
                    scrape_interval: 1m
                    static_configs:
                      - targets: ['ups.office.example.test:9116']
            replicas: 2
            resources:
                limits:
                    # throttling made long queries time out
                    cpu: null
                    memory: 2Gi
                requests:
                    cpu: 200m
                    memory: 512Mi
            retention:
                days: 45
                maxBytes: 214748364800
            tenant:
                id: 9007199254740993
        global:
            domain: apl.example.test
            imageRegistry: images.example.test
            labels:
                cost-center: "0471"
                platform.example.test/part-of: observability
        ingress:
            annotations:
                router.example.test/auth-url: http://auth.access.svc.cluster.local/verify
            className: platform
            enabled: true
            hosts:
                - metrics.apl.example.test
            tls:
                - hosts:
                      - metrics.apl.example.test
                  secretName: wildcard-tls
        store:
            # kept in an object store outside the cluster since March
            enabled: false
            persistence:
                size: 50Gi
            retentionSize: 40GB
    path: charts/telemetry
    repoURL: https://git.example.test/platform/apl-core.git
    targetRevision: v6.2.0
  syncPolicy:
    automated:
      allowEmpty: false
      prune: true
      selfHeal: true
    managedNamespaceMetadata:
      labels:
        pod-security.kubernetes.io/enforce: privileged
    syncOptions:
    - ServerSideApply=true
    - CreateNamespace=true
# End of the backup.
