apiVersion: v2
name: shop
version: 1.0.0
appVersion: "1.4.0"
dependencies:
  - {name: keyval, version: 1.0.0, alias: cache}
