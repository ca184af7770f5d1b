apiVersion: apps/v1
kind: Deployment
metadata:
  name: SERVICE
spec:
  template:
    spec:
      containers:
      - name: app
        resources:
          requests:
            cpu: 500m
            memory: 512Mi
          limits:
            memory: 1Gi
