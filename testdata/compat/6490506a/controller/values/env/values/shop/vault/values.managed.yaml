# Managed values, written by kubectl apl from platform version v1.0.0.
# Do not edit: put overrides in values.custom.yaml beside this file.
# inputs: settings 6297c170edc87eb4
# sha256 of the rest: 64c510504df97ba5ad76d9dab24c7550b4b53a6d31adc47a75e6efbe8851ae8c
replicas: 1
