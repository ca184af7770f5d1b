topic: Environments
rules:
- id: environment-invalid
  severity: error, warning
  class: futile, notice
  meaning: a file that defines environments is invalid
  cause: >-
    `cicd.yaml`, `cluster-defaults.yaml`, a request or an `identity.yaml` does not parse, or does not give each environment one
    name, one tier and one chart. No command edits any file while one is invalid. `validate` also warns of a file that is not deployed,
    and of a missing key that the Application of an ApplicationSet chart may still set.
  fix: Correct the line that the finding names. For `identity.yaml`, correct the request that it is written from.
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
    Its value files cannot be read, a template fails on its values, or the chart renders no object. It is a warning where the values
    of a gitops repo come from the cache, or where that repo has no value file for the environment.
  fix: Run `helm template` with the same files for the whole message, which can quote values.
  example: |-
    helm template shop-dev web -f glidepath/base.yaml -f glidepath/envs/dev.yaml

- id: validator-image
  severity: error
  class: futile
  meaning: the validator image does not match the default chart
  cause: The image has its own copy of the chart, so with another tag it checks values against a chart that nothing renders.
  fix: >-
    Give `valuesValidatorImage` the tag of `defaultChart.targetRevision`. `chart upgrade` moves both, unless the image has a digest.
  example: |-
    valuesValidatorImage: platform/validator:v1.1.0

- id: environment-request
  severity: warning
  class: notice
  meaning: cicd.yaml and the request disagree
  cause: A Flight environment gets its chart from its ApplicationEnvironment request. `cicd.yaml` only asks for one.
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
    Argo CD stops syncing an Application whose project does not list the repo. It is a warning where the project was found neither
    in the cluster nor in the tenants repo, or inherits from a global project. `validate` knows only the projects in the tenants repo;
    if that has some, but not this one, it is a note.
  fix: Have the repo added to the project first.
  example: |-
    spec:
      sourceRepos: [https://git.example.test/billing-charts]

- id: upgrade-unproven
  severity: error, warning
  class: unchecked, notice
  meaning: the old and the new chart were not compared
  cause: >-
    One side fails to render, or renders no object; two empty renders prove nothing. Or the tenants repo names an app's repo that is
    not cloned in `--apps`. It is a warning where `--apps` or `--tenants` is missing, so that a whole tier was not read, where the
    inputs lack an environment that may follow the default, and where `--finish` finds a canary that never ran.
  fix: Correct the values or the chart, or pin the environment so that the upgrade leaves it alone. Add the repos that are missing.
  example: |-
    kubectl apl chart set shop/dev --revision v1.0.0

- id: upgrade-pin-kept
  severity: error, warning, info
  class: futile, notice
  meaning: a pin to the new default stays
  cause: >-
    `--finish` removes a pin only if the environment then gets the default that it moves. One on another cluster is a note.
    It is a warning where another pin would take its place or the request was not read, and an error where the cluster is unknown.
  fix: Finish the upgrade on each cluster, with `clusterName` in its defaults. Then remove the other pins, or they miss the next upgrade.
  example: |-
    kubectl apl chart list --pinned

- id: upgrade-breaking
  severity: error, warning
  class: futile
  meaning: the new chart cannot be applied as it is
  cause: >-
    It drops or changes a stored version of a CRD, or the API server would refuse one of its objects (error).
    Or it changes a field that the API server keeps immutable (warning).
  fix: Correct the values or the chart, migrate the stored resources, or replace the object once Argo CD has the commit.
  example: |-
    kubectl apl chart upgrade --to v1.1.0 --dry-run -o wide

- id: adopt-not-generated
  severity: error
  class: harm
  meaning: the new ApplicationSet may not generate every app
  cause: >-
    An Application that the new ApplicationSet does not generate under the same name would be left without an owner. Only list, git,
    matrix and merge generators can be checked.
  fix: Correct the new ApplicationSet. For another generator, compare the names yourself and do the two steps by hand.
  example: |-
    argocd appset generate new.yaml
    kubectl delete applicationset old -n argocd --cascade=orphan
    kubectl apply -n argocd -f new.yaml

- id: adopt-changes
  severity: error, warning
  class: harm, notice
  meaning: the new ApplicationSet changes an Application
  cause: >-
    It rewrites each Application from its own template. Another destination or release name would create the workloads again,
    and is an error. Any other change is a warning, and is synced as usual. Where it changes objects, `adopt` lists them and asks.
  fix: Correct the new ApplicationSet, or confirm the changes; without a terminal, by `--yes`.
  example: |-
    kubectl get applicationset old new -n argocd -o yaml

- id: adopt-project
  severity: error, warning
  class: futile, notice
  meaning: an AppProject of the new ApplicationSet is missing
  cause: >-
    The ApplicationSet controller skips an Application whose project does not exist, so it would be left without an owner.
    It is a warning if you may not list AppProjects.
  fix: Create the AppProject first, or correct the new ApplicationSet.
  example: |-
    kubectl get appprojects -n argocd

- id: adopt-unproven
  severity: warning
  class: harm
  meaning: an Application's objects were not compared
  cause: >-
    The new ApplicationSet changes its sources, and one side cannot be fetched or rendered, renders no object, or has a changed source that
    is neither a Helm chart nor a folder of manifests. Its objects may change, so `adopt` asks.
  fix: Correct the source or your access to it. Or compare the objects yourself, and confirm.
  example: |-
    kubectl apl chart adopt old new.yaml --yes

- id: adopt-objects
  severity: warning
  class: harm
  meaning: the new ApplicationSet changes objects
  cause: An Application renders other objects from the new template. Argo CD syncs them as soon as the Application is adopted.
  fix: Give the new ApplicationSet the same values, or read the listed changes and confirm.
  example: |-
    kubectl apl chart adopt old new.yaml --yes

- id: adopt-prunes
  severity: warning
  class: harm
  meaning: the new ApplicationSet turns pruning on
  cause: >-
    The Application has not pruned by itself so far. Its next sync deletes each object that it once deployed and no longer renders,
    also one that holds data.
  fix: See what would go with `argocd app diff APP`. Then confirm, or leave `prune` out of the new template.
  example: |-
    syncPolicy:
      automated: {prune: true}

- id: adopt-value-file
  severity: error, warning
  class: harm, notice
  meaning: the new ApplicationSet drops a value file
  cause: >-
    What the file sets, such as the image, would fall back to the chart's default, and later edits to it would do nothing.
    It is a warning where the file is optional and does not exist, or with `--accept-unread-values`. `--yes` does not accept it.
  fix: Add the file to the new ApplicationSet's `valueFiles`, or move its values to a file that is read and accept the rest.
  example: |-
    kubectl apl chart adopt old new.yaml --accept-unread-values

- id: adopt-owner
  severity: error, warning
  class: harm, notice
  meaning: something else owns an ApplicationSet or its app
  cause: >-
    A parent Application that prunes the old ApplicationSet deletes its Applications and their workloads, and one that heals it creates it
    again. An Application of a third ApplicationSet is left alone.
  fix: Turn off the parent's auto-sync, adopt, remove the old ApplicationSet from the parent's source, and turn auto-sync on again.
  example: |-
    argocd app set parent --sync-policy none
