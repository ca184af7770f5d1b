# Managed values, written by kubectl apl from platform version v1.0.0.
# Do not edit: put overrides in values.custom.yaml beside this file.
# inputs: settings 6297c170edc87eb4
# sha256 of the rest: 9cf3a5f89adc05f90e87b284d40f8e39e1b763d9f9df307327e6f127ed492175
replicas: 3
