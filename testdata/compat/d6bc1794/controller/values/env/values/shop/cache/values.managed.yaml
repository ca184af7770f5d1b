# Managed values, written by kubectl apl from platform version v1.1.0.
# Do not edit: put overrides in values.custom.yaml beside this file.
# inputs: settings 824f2f3271ed7579
# sha256 of the rest: e3e28ba0ad9ff6f4205af6251eb1639148ee162e2552b6819b251d59235d92dd
replicas: 2
