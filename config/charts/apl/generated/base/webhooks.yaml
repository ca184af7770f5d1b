# Generated from config/base/webhooks.yaml by make generate. Do not edit.
# There is no caBundle here: who keeps the certificate writes it, and it stays when this is applied again.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: apl-webhook
  annotations:
    # AKS would add to each namespaceSelector, and then conflict with whoever applies this.
    admissions.enforcer/disabled: "true"
webhooks:
  - name: values.apl.io
    admissionReviewVersions: [v1]
    sideEffects: None
    timeoutSeconds: 3
    failurePolicy: Fail
    matchPolicy: Equivalent
    clientConfig:
      service:
        name: apl-webhook
        namespace: apl-webhook
        path: /submissions
        port: 443
    rules:
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [configmaps]
        operations: [CREATE, UPDATE]
        scope: Namespaced
    objectSelector:
      matchLabels:
        apl.io/values: custom
    namespaceSelector: # the webhook's own can always be repaired
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: NotIn
          values: [apl-webhook]
    matchConditions:
      - name: not-deleted # whoever makes an object can say that it is on its way out
        expression: oldObject == null || !has(oldObject.metadata.deletionTimestamp)
      - name: is-a-submission # one that no longer is any, is let go
        expression: object.metadata.?labels[?'apl.io/values'].orValue('') == 'custom'
      - name: submission-changes # labels and owners of a submission are none of the webhook's business
        expression: >-
          oldObject == null || oldObject.metadata.?labels[?'apl.io/values'].orValue('') != 'custom' || object.?data != oldObject.?data ||
          object.?binaryData != oldObject.?binaryData || object.metadata.?annotations != oldObject.metadata.?annotations
  - name: applications.apl.io
    admissionReviewVersions: [v1]
    sideEffects: None
    timeoutSeconds: 3
    failurePolicy: Fail
    matchPolicy: Equivalent
    clientConfig:
      service:
        name: apl-webhook
        namespace: apl-webhook
        path: /applications
        port: 443
    rules:
      - apiGroups: [argoproj.io]
        apiVersions: [v1alpha1]
        resources: [applications]
        operations: [CREATE, UPDATE]
        scope: Namespaced
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: argocd
    # What does not match never needs a running webhook. Every write that adds a violation must match, and so must
    # all that the webhook would warn a person of (config/cluster_test.go).
    matchConditions:
      # Argo CD writes status and operation through the same resource. Automatic syncs can be stopped at any time.
      - name: spec-changes
        expression: >-
          oldObject == null || object.spec.?source != oldObject.spec.?source || object.spec.?sources != oldObject.spec.?sources ||
          object.spec.?sourceHydrator != oldObject.spec.?sourceHydrator || object.spec.?destination != oldObject.spec.?destination ||
          object.spec.?project != oldObject.spec.?project || object.spec.?syncPolicy.?syncOptions != oldObject.spec.?syncPolicy.?syncOptions
      - name: not-deleted # whoever makes an object can say that it is on its way out
        expression: oldObject == null || !has(oldObject.metadata.deletionTimestamp)
      # The Application that deploys the webhook has to be able to repair it.
      - name: not-the-webhook
        expression: object.spec.?destination.?namespace.orValue('') != 'apl-webhook'
      # Argo CD's server-side diff is a dry run. If that fails for one Application, the root app syncs none of its folder.
      # The real write is still checked, so claiming this field manager gains nothing.
      - name: not-a-diff
        expression: >-
          !(request.?dryRun.orValue(false) && request.?options.?fieldManager.orValue('') == 'argocd-controller')
      # The next two conditions let the platform install and upgrade itself while no pod is ready. These writes
      # add no violation, so claiming either field manager gains nothing.
      # apl-operator writes spec.source, which is either that of an app that has not moved, or ignored by Argo CD.
      - name: not-the-operators-source
        expression: >-
          !(request.?options.?fieldManager.orValue('') == 'apl-operator' && has(object.spec.source) && !has(object.spec.sourceHydrator) &&
          (has(object.spec.sources) ?
          oldObject != null && object.spec.?sources == oldObject.spec.?sources && object.spec.?destination == oldObject.spec.?destination :
          oldObject == null || !has(oldObject.spec.sources)))
      # The root app applies an Application in the form that migrate writes: the chart with its two value files, then the values repo.
      - name: not-as-migrated
        expression: >-
          !(request.?options.?fieldManager.orValue('') == 'argocd-controller' &&
          size(object.spec.?sources.orValue([])) == 2 && !has(object.spec.sourceHydrator) &&
          (object.spec.?destination.?server.orValue('') == '') != (object.spec.?destination.?name.orValue('') == '') &&
          [object.spec.sources[0]].all(chart, [object.spec.sources[1]].all(values,
          [object.spec.?destination.?namespace.orValue('')].all(target, [chart.?helm.?releaseName.orValue('')].all(release,
          target.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$') && !target.startsWith('team-') &&
          release.matches('^[a-z0-9]([-a-z0-9]{0,51}[a-z0-9])?$') && object.metadata.?name.orValue('') == target + '-' + release &&
          chart.all(key, key in ['repoURL', 'path', 'targetRevision', 'helm']) && chart.?path.orValue('') != '' &&
          !chart.helm.exists(key, key in ['values', 'valuesObject', 'parameters', 'fileParameters', 'ignoreMissingValueFiles']) &&
          chart.helm.?valueFiles.orValue([]) ==
          ['managed', 'custom'].map(layer, '$values/env/values/' + target + '/' + release + '/values.' + layer + '.yaml') &&
          values.all(key, key in ['repoURL', 'targetRevision', 'ref']) && values.?ref.orValue('') == 'values' &&
          !values.repoURL.startsWith('oci://') && !values.repoURL.startsWith(chart.repoURL) && !chart.repoURL.startsWith(values.repoURL))))))
      # Platform apps have the label; others count when they read value files that are called as the platform's are.
      # The old object counts too: one update can drop both.
      - name: of-the-platform
        expression: >-
          [object, oldObject].exists(app, app != null && (
          app.metadata.?labels[?'otomi.io/app'].orValue('') == 'managed' ||
          (app.spec.?sources.orValue([]) + [app.spec.?source.orValue({})]).exists(source,
          source.?helm.?valueFiles.orValue([]).exists(file, file.contains('values.custom.yaml') || file.contains('values.managed.yaml')))))
      # Teams' apps are their own, and so are gitops apps: unless one reads the value files of the platform's app that it is called as.
      - name: not-of-a-team
        expression: >-
          [object, oldObject].exists(app, app != null && (
          !(app.spec.?destination.?namespace.orValue('').startsWith('team-') ||
          app.metadata.?labels[?'otomi.io/app'].orValue('') != 'managed' && (
          app.metadata.?labels[?'otomi.io/app'].orValue('') in ['generic-gitops', 'team-gitops'] ||
          app.metadata.name.startsWith('gitops-') || app.metadata.name.startsWith('team-') ||
          app.spec.?project.orValue('').startsWith('team-'))) ||
          (app.spec.?sources.orValue([]) + [app.spec.?source.orValue({})]).exists(source,
          source.?helm.?valueFiles.orValue([]).exists(file, file.split('/').exists(folder,
          !folder.startsWith('team-') && app.metadata.name.startsWith(folder + '-') &&
          file.contains('/' + app.metadata.name.substring(size(folder) + 1) + '/'))))))
