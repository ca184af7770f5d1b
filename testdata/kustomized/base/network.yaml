apiVersion: v1
kind: Service
metadata:
  name: SERVICE
spec:
  ports:
  - name: http
    port: 80
    targetPort: http
  - name: metrics
    port: 9090
    targetPort: metrics
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: SERVICE
spec:
  ingressClassName: nginx
  tls:
  - hosts: [SERVICE.example.test]
    secretName: SERVICE-tls
  rules:
  - host: SERVICE.example.test
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: SERVICE
            port:
              name: http
