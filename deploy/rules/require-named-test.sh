#!/bin/sh
# Fails a Maven build in which -Dtest has matched no test. The profile named-tests runs this after each module's tests.
# Usage: require-named-test.sh NAME BUILD_START MODULE_POM MODULE_LIST
set -eu

# Only the last module of the build decides.
case $4 in
  *" $3]") ;;
  *) exit 0 ;;
esac

reports=$(find "$(dirname "$0")/../.." -path '*/target/surefire-reports/TEST-*' -newermt "$2")
if [ -z "$reports" ]; then
  echo "No test matches -Dtest=$1 in the selected modules." >&2
  exit 1
fi
