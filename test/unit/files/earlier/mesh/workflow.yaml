# Tiny, exported by Faultline
# not exported: load: Chaos Mesh sends no load and judges nothing
# not exported: expect: Chaos Mesh sends no load and judges nothing
# To stop early and undo all faults: kubectl delete -f workflow.yaml
apiVersion: chaos-mesh.org/v1alpha1
kind: Workflow
metadata:
  name: tiny
  namespace: staging
  annotations:
    faultline/observed: "The hypothesis held in the only run. lost_writes: expected == 0, met in 1 of 1 runs, median 0, worst 0."
spec:
  entry: timeline
  templates:
    - name: timeline
      templateType: Parallel
      deadline: 69s
      children:
        - slow
    - name: slow
      templateType: Serial
      deadline: 62s
      children:
        - slow-wait
        - slow-fault
    - name: slow-wait
      templateType: Suspend
      deadline: 1s
    - name: slow-fault
      templateType: NetworkChaos
      deadline: 1s
      networkChaos:
        mode: all
        selector:
          pods:
            staging:
              - etcd-0
        direction: both
        target:
          mode: all
          selector:
            pods:
              staging:
                - etcd-1
                - etcd-2
        action: delay
        delay:
          latency: 5ms
          jitter: 0ms
