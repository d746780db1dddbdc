# Gives each member a DNS name before it is ready, because none becomes ready until they reach each
# other.
apiVersion: v1
kind: Service
metadata:
  name: balsa-members
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  ports:
    - name: members
      port: 2380
      targetPort: members
    - name: clients
      port: 2379
      targetPort: clients
---
# The service for clients. It routes to any member that can serve a linearizable read.
apiVersion: v1
kind: Service
metadata:
  name: balsa
spec:
  ports:
    - name: clients
      port: 2379
      targetPort: clients
