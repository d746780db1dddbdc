# A three-member cluster tolerates the loss of one member.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: balsa
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: balsa
