#!/bin/sh
# Makes a clone of the demo's charts, and names it in .apl.yaml. demo.sh and moved.sh run it in the values repo of setup.sh.
set -eu

# With the platform's tag, a preview knows that these are the charts that run.
charts() { git -C ../apl-core -c user.name=Demo -c user.email=demo@example.test -c commit.gpgSign=false -c tag.gpgSign=false "$@"; }
charts init -q -b main --template=
charts add -A
charts commit -q -m 'The charts of the demo platform'
charts tag v6.2.0
printf 'inputs:\n  charts: ../apl-core\n' >.apl.yaml
git add .apl.yaml
git commit -q -m 'Say where the charts are'
