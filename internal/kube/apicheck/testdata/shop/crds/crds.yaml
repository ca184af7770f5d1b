apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: databases.shop.example.test
spec:
  group: shop.example.test
  scope: Namespaced
  names: {kind: Database, plural: databases}
  versions:
    - name: v1beta1
      served: false
      storage: false
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
        scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            status:
              type: object
              properties:
                replicas: {type: integer}
                phase: {type: string, enum: [Starting, Ready]}
            spec:
              type: object
              required: [engine, storage]
              x-kubernetes-validations:
                - {rule: self.replicas <= self.maxReplicas, message: must not exceed maxReplicas, fieldPath: .replicas}
                - {rule: "!has(oldSelf.backup) || has(self.backup)", message: backup cannot be removed}
              properties:
                engine:
                  type: string
                  enum: [postgres, valkey]
                  x-kubernetes-validations: [{rule: self == oldSelf, message: is immutable}]
                version:
                  type: integer
                  default: 15
                  x-kubernetes-validations: [{rule: self >= oldSelf, message: cannot go back}]
                replicas: {type: integer, format: int32, default: 1}
                maxReplicas: {type: integer, default: 5, maximum: 9}
                password:
                  type: string
                  maxLength: 64
                  x-kubernetes-validations:
                    - {rule: "!self.contains(' ')", messageExpression: "'the password ' + self + ' has a space'"}
                storage:
                  type: object
                  required: [size]
                  properties:
                    size:
                      x-kubernetes-int-or-string: true
                      anyOf: [{type: integer}, {type: string}]
                      pattern: ^[0-9]+(Mi|Gi|Ti)?$
                    class:
                      type: string
                      maxLength: 63
                      x-kubernetes-validations:
                        - {rule: "oldSelf.hasValue() ? self == oldSelf.value() : self != 'default'", optionalOldSelf: true}
                zones:
                  type: array
                  minItems: 1
                  x-kubernetes-list-type: set
                  items: {type: string, minLength: 1}
                users:
                  type: array
                  maxItems: 8
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name]
                    properties:
                      name: {type: string, maxLength: 32, pattern: "^[a-z]+$"}
                      role:
                        type: string
                        enum: [reader, writer]
                        default: reader
                        x-kubernetes-validations: [{rule: "oldSelf != 'writer' || self == 'writer'"}]
                parameters:
                  type: object
                  maxProperties: 4
                  additionalProperties: {type: string}
                backup:
                  type: object
                  oneOf: [{required: [schedule]}, {required: [continuous]}]
                  properties:
                    schedule: {type: string}
                    continuous: {type: boolean}
                    since: {type: string, format: date-time, nullable: true}
                    keep:
                      type: string
                      maxLength: 32
                      x-kubernetes-validations: [{rule: "duration(self) >= duration('1h')"}]
                extra: {type: object, x-kubernetes-preserve-unknown-fields: true}
                template: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: regions.shop.example.test
spec:
  group: shop.example.test
  scope: Cluster
  names: {kind: Region, plural: regions}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-validations: [{rule: "self.metadata.name.contains('-')", message: the name needs a dash}]
          properties:
            spec:
              type: object
              default: {}
              properties:
                weight: {type: number, minimum: 0, maximum: 1, exclusiveMinimum: true, default: 1}
                network: {type: string, format: cidr}
                listeners:
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [port, protocol]
                  items:
                    type: object
                    required: [port]
                    x-kubernetes-validations:
                      - {rule: "!has(self.certificate) || self.protocol == 'TCP'", reason: FieldValueForbidden}
                    properties:
                      port: {type: integer, minimum: 1, maximum: 65535}
                      protocol: {type: string, enum: [TCP, UDP], default: TCP}
                      certificate: {type: string}
