# One pod per machine, spread over zones, and monitored by Prometheus. Copy this folder and adapt it: the
# image's registry, the storage class, and in clients.yaml who can connect.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: dchat

resources:
  - namespace.yaml
  - ../../base
  - ../../monitoring

images:
  - name: dchat-node
    newName: registry.example.com/dchat-node
    newTag: 0.4.0

patches:
  # Two of three nodes on one machine would fail together, and with them the majority.
  - target:
      kind: StatefulSet
      name: dchat
    patch: |-
      - op: test
        path: /spec/template/spec/topologySpreadConstraints/0/topologyKey
        value: kubernetes.io/hostname
      - op: replace
        path: /spec/template/spec/topologySpreadConstraints/0/whenUnsatisfiable
        value: DoNotSchedule
  - path: clients.yaml
  # The Prometheus of kube-prometheus-stack reads only objects with the name of its Helm release.
  - target:
      kind: ServiceMonitor
      name: dchat
    patch: &release |-
      - op: add
        path: /metadata/labels/release
        value: kube-prometheus-stack
  - target:
      kind: PrometheusRule
      name: dchat
    patch: *release
