apiVersion: v2
name: keyval
version: 1.0.0
