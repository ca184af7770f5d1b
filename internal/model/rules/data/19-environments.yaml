topic: Environments
rules:
- id: environment-invalid
  severity: error, warning
  class: futile, notice
  meaning: a file that defines environments is invalid
  cause: >-
    `cicd.yaml`, `cluster-defaults.yaml`, an ApplicationEnvironment request or an `identity.yaml` does not parse, or
    does not give each environment one name, one tier and one chart. No command edits any file while one is invalid.
    `validate` also warns about a file that is not deployed. A missing key is only a warning if the Application of an
    ApplicationSet chart might set that key.
  fix: Correct the line shown in the finding. For `identity.yaml`, correct the request that the file is generated from.
  example: |-
    deploy:
      environments:
        - {name: dev, tier: ground, chart: {targetRevision: v1.2.4}}
        - {name: prod, tier: flight, production: true}

- id: environment-render
  severity: error, warning
  class: futile, notice
  meaning: the environment cannot be rendered
  cause: >-
    The environment's values files cannot be read, a template fails on its values, or the chart renders no object. The
    finding is a warning if the values of a gitops repository come from the cache, or if that repository has no values
    file for the environment.
  fix: Run `helm template` with the same files to see the full error message, which may contain values.
  example: |-
    helm template shop-dev web -f glidepath/base.yaml -f glidepath/envs/dev.yaml

- id: validator-image
  severity: error
  class: futile
  meaning: the validator image does not match the default chart
  cause: >-
    The validator image contains its own copy of the chart. If the image tag differs from the default chart's revision,
    the validator checks values against the wrong chart version.
  fix: >-
    Set the tag of `valuesValidatorImage` to `defaultChart.targetRevision`. `chart upgrade` updates both fields, unless
    the image has a digest.
  example: |-
    valuesValidatorImage: platform/validator:v1.1.0

- id: environment-request
  severity: warning
  class: notice
  meaning: cicd.yaml and the request disagree
  cause: >-
    A Flight environment gets its chart from its ApplicationEnvironment request. A chart in `cicd.yaml` has no effect
    until it is copied to the request.
  fix: Run `chart sync`, and merge its branch. Create the request first if there is none.
  example: |-
    kubectl apl chart sync

- id: environment-left-over
  severity: warning
  class: notice
  meaning: an Application has outlived its environment
  cause: The ApplicationSets never delete an Application, so that a lost file cannot delete workloads.
  fix: Restore the environment, or delete the Application, which deletes its workloads too.
  example: |-
    kubectl delete applications.argoproj.io shop-old -n argocd

- id: chart-repo-denied
  severity: error, warning, info
  class: futile, notice
  meaning: the AppProject may not allow the chart's repo
  cause: >-
    Argo CD stops syncing an Application whose project does not allow the chart's repository. The finding is a warning
    if the project inherits from a global project, or is not found in the cluster or the tenants repository. `validate`
    knows only the projects in the tenants repository. If that repository has other projects but not this one,
    `validate` reports a note.
  fix: Have the repository added to the project first.
  example: |-
    spec:
      sourceRepos: [https://git.example.test/billing-charts]

- id: upgrade-unproven
  severity: error, warning
  class: unchecked, notice
  meaning: the old and the new chart were not compared
  cause: >-
    The old or the new chart fails to render, or renders no objects, so there is nothing to compare. The finding is also
    an error if the tenants repository refers to an app repository that is not cloned under `--apps`.


    The finding is a warning if `--apps` or `--tenants` is missing, because a whole tier of environments was not read.
    It is also a warning if an environment that may use the default chart is missing from the inputs, or if `--finish`
    finds a canary that never ran.
  fix: >-
    Correct the values or the chart, or pin the environment so that the upgrade does not affect it. Add the repositories
    that are missing.
  example: |-
    kubectl apl chart set shop/dev --revision v1.0.0

- id: upgrade-pin-kept
  severity: error, warning, info
  class: futile, notice
  meaning: a pin to the new default stays
  cause: >-
    `--finish` removes a pin only if the environment would then use the default chart that you are upgrading. A pin for
    an environment on another cluster is kept, with a note. The finding is a warning if another pin would take effect
    instead, or if the environment's request was not read. The finding is an error if the environment's cluster is
    unknown.
  fix: >-
    Finish the upgrade on each cluster, and set `clusterName` in each cluster's defaults. Then remove the remaining
    pins, because pinned environments miss the next upgrade.
  example: |-
    kubectl apl chart list --pinned

- id: upgrade-breaking
  severity: error, warning
  class: futile
  meaning: the new chart cannot be applied as it is
  cause: >-
    The finding is an error if the new chart drops or changes a stored version of a CRD, or if the API server would
    reject one of the chart's objects. The finding is a warning if the new chart changes an immutable field.
  fix: >-
    Correct the values or the chart, migrate the stored resources, or replace the object after Argo CD has fetched the
    commit.
  example: |-
    kubectl apl chart upgrade --to v1.1.0 --dry-run -o wide

- id: adopt-not-generated
  severity: error
  class: harm
  meaning: the new ApplicationSet may not generate every app
  cause: >-
    An Application that the new ApplicationSet does not generate under the same name would be left without an owner. Only list, git,
    matrix and merge generators can be checked.
  fix: >-
    Correct the new ApplicationSet. For another generator, compare the names yourself and run the commands in the
    example by hand.
  example: |-
    argocd appset generate new.yaml
    kubectl delete applicationset old -n argocd --cascade=orphan
    kubectl apply -n argocd -f new.yaml

- id: adopt-changes
  severity: error, warning
  class: harm, notice
  meaning: the new ApplicationSet changes an Application
  cause: >-
    The new ApplicationSet rewrites each Application from its own template. A different destination or release name is
    an error, because the workloads would be created again. Any other change is a warning, and is synced as usual. If
    objects would change, `adopt` lists them and prompts for confirmation.
  fix: Correct the new ApplicationSet, or confirm the changes. Without a terminal, confirm with `--yes`.
  example: |-
    kubectl get applicationset old new -n argocd -o yaml

- id: adopt-project
  severity: error, warning
  class: futile, notice
  meaning: an AppProject of the new ApplicationSet is missing
  cause: >-
    The ApplicationSet controller skips an Application whose project does not exist, so it would be left without an
    owner. The finding is a warning if you are not allowed to list AppProjects.
  fix: Create the AppProject first, or correct the new ApplicationSet.
  example: |-
    kubectl get appprojects -n argocd

- id: adopt-unproven
  severity: warning
  class: harm
  meaning: an Application's objects were not compared
  cause: >-
    The new ApplicationSet changes the Application's sources, and the old and new objects could not be compared. Either
    the old or the new source cannot be fetched or rendered, or renders no objects. A changed source also cannot be
    compared if it is neither a Helm chart nor a folder of manifests. The objects may change, so `adopt` prompts for
    confirmation.
  fix: Correct the source or your access to it. Alternatively, compare the objects yourself, and confirm.
  example: |-
    kubectl apl chart adopt old new.yaml --yes

- id: adopt-objects
  severity: warning
  class: harm
  meaning: the new ApplicationSet changes objects
  cause: >-
    An Application renders different objects with the new template. Argo CD syncs them as soon as the Application is
    adopted.
  fix: Give the new ApplicationSet the same values, or read the listed changes and confirm.
  example: |-
    kubectl apl chart adopt old new.yaml --yes

- id: adopt-prunes
  severity: warning
  class: harm
  meaning: the new ApplicationSet turns pruning on
  cause: >-
    Automatic pruning was disabled for the Application until now. The next sync deletes every object that the
    Application once deployed and no longer renders, including objects that hold data.
  fix: Run `argocd app diff APP` to see what would be deleted. Then confirm, or leave `prune` out of the new template.
  example: |-
    syncPolicy:
      automated: {prune: true}

- id: adopt-value-file
  severity: error, warning
  class: harm, notice
  meaning: the new ApplicationSet drops a values file
  cause: >-
    The values in the file, such as the image, would fall back to the chart's defaults, and later edits to the file
    would have no effect. The finding is a warning if the file is optional and does not exist, or if you pass
    `--accept-unread-values`. `--yes` does not override this error.
  fix: >-
    Add the file to the new ApplicationSet's `valueFiles`. Alternatively, move its values to a file that the new
    ApplicationSet reads, and pass `--accept-unread-values`.
  example: |-
    kubectl apl chart adopt old new.yaml --accept-unread-values

- id: adopt-owner
  severity: error, warning
  class: harm, notice
  meaning: something else owns an ApplicationSet or its app
  cause: >-
    If a parent Application prunes the old ApplicationSet, the generated Applications and their workloads are deleted
    too. If the parent has self-heal enabled, it recreates the old ApplicationSet. An Application that belongs to a
    third ApplicationSet is not changed.
  fix: >-
    Turn off the parent's auto-sync, run `chart adopt`, remove the old ApplicationSet from the parent's source, and turn
    auto-sync on again.
  example: |-
    argocd app set parent --sync-policy none
