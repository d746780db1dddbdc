# A patch for kubeadm that runs Balsa in etcd's static pod. See docs/operate/kubernetes.md.
spec:
  containers:
    - name: etcd
      # `kubeadm upgrade` fails unless the tag is a version.
      image: balsa:0.0.0-local
      # kubeadm's keys and data directory are readable only by root.
      securityContext: {runAsUser: 0, runAsGroup: 0}
      # Without a memory limit, the heap could grow to a quarter of the node's memory.
      env: [{name: BALSA_JAVA_OPTS, value: -Xmx1g}]
      resources:
        requests: {memory: 1280Mi}
