---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  name: applicationinstances.apps.vworkspace.io
spec:
  group: apps.vworkspace.io
  names:
    kind: ApplicationInstance
    listKind: ApplicationInstanceList
    plural: applicationinstances
    shortNames:
    - appinst
    singular: applicationinstance
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.mode
      name: Mode
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .spec.chart.name
      name: Chart
      type: string
    - jsonPath: .spec.chart.version
      name: Version
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: ApplicationInstance runs a Helm chart in its namespace or, as
          a placeholder, is only a target for Operations.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: Spec needs chart, release and values in mode managed. A placeholder
              has no chart and no values.
            properties:
              appRef:
                description: AppRef names the app in a catalog.
                properties:
                  catalogId:
                    type: string
                required:
                - catalogId
                type: object
              chart:
                description: Chart is one version of a chart in a Helm repository
                  or an OCI registry.
                properties:
                  name:
                    type: string
                  sourceType:
                    enum:
                    - oci
                    - helm
                    type: string
                  url:
                    description: URL is the repository, without the chart's name.
                    type: string
                  version:
                    type: string
                required:
                - name
                - sourceType
                - url
                - version
                type: object
              integrations:
                description: Integrations are stored, but not acted on.
                type: object
                x-kubernetes-preserve-unknown-fields: true
              mode:
                default: managed
                enum:
                - managed
                - placeholder
                - ""
                type: string
              release:
                description: Release names a Helm release. In a spec, its namespace
                  is the instance's own, and neither field can change.
                properties:
                  name:
                    type: string
                  namespace:
                    type: string
                required:
                - name
                - namespace
                type: object
              values:
                description: Values has the one field that source names.
                properties:
                  configMapRef:
                    description: KeyRef is a key with YAML values, in an object of
                      the instance's namespace.
                    properties:
                      key:
                        type: string
                      name:
                        type: string
                    required:
                    - key
                    - name
                    type: object
                  inline:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  secretRef:
                    description: KeyRef is a key with YAML values, in an object of
                      the instance's namespace.
                    properties:
                      key:
                        type: string
                      name:
                        type: string
                    required:
                    - key
                    - name
                    type: object
                  source:
                    enum:
                    - inline
                    - secretRef
                    - configMapRef
                    type: string
                required:
                - source
                type: object
            required:
            - appRef
            type: object
          status:
            description: Status has the conditions Ready, Reconciling, Degraded, Blocked
              and Deleting.
            properties:
              conditions:
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              helmReleaseRef:
                description: HelmReleaseRef is Flux's HelmRelease, or Argo CD's Application.
                properties:
                  name:
                    type: string
                  namespace:
                    type: string
                required:
                - name
                - namespace
                type: object
              lastAppliedChart:
                description: LastAppliedChart is the chart that was last Ready.
                properties:
                  name:
                    type: string
                  sourceType:
                    enum:
                    - oci
                    - helm
                    type: string
                  url:
                    description: URL is the repository, without the chart's name.
                    type: string
                  version:
                    type: string
                required:
                - name
                - sourceType
                - url
                - version
                type: object
              observedGeneration:
                format: int64
                type: integer
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
