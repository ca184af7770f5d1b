apiVersion: apps/v1
kind: Deployment
metadata:
  name: SERVICE
spec:
  template:
    spec:
      serviceAccountName: SERVICE
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: app
        image: registry.example.test/SERVICE
        args: [serve, --metrics-port=9090]
        envFrom:
        - configMapRef:
            name: SERVICE
        env:
        - name: DATABASE_PASSWORD
          valueFrom:
            secretKeyRef:
              name: SERVICE-database
              key: password
        ports:
        - name: http
          containerPort: 8080
        - name: metrics
          containerPort: 9090
        readinessProbe:
          httpGet:
            path: /ready
            port: http
        livenessProbe:
          httpGet:
            path: /healthy
            port: http
          initialDelaySeconds: 10
        resources:
          requests:
            cpu: 50m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
        volumeMounts:
        - name: scratch
          mountPath: /tmp
      volumes:
      - name: scratch
        emptyDir: {}
