apiVersion: v2
name: shop
description: The kinds and fields that the other charts of TestDifferential lack
version: 1.0.0
