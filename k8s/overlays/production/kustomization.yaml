# One pod per machine, spread over zones, and monitored by Prometheus. Copy this folder and adapt it: the
# image's registry, the storage class, and in clients.yaml who can connect.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: dchat

# Don't list namespace.yaml: "kubectl delete -k" would delete the namespace, and all volumes with it.
resources:
  - ../../base
  - ../../monitoring

images:
  - name: dchat-node
    newName: registry.example.com/dchat-node
    newTag: 0.13.0

patches:
  - path: one-per-machine.yaml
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
