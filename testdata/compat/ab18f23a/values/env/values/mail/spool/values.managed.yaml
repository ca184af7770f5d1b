# Managed values, written by kubectl apl from platform version v1.
# Do not edit: put overrides in values.custom.yaml beside this file.
# inputs: settings d60a5b37d0b0399a
# sha256 of the rest: b6a59bbcfd279d99b21f302ae9fcdbfa4c98db8ce0fe9a94011639889bc49302
size: 2
