# shellcheck shell=bash
# What .ci/run and .ci/release share. Stages leave their results in target/stages, where .ci/test-report reads them.
export PATH=$PWD/target/tools/bin:$PATH
stages=$PWD/target/stages
rm -rf "$stages" ./{*,*/*}/target/{,checks/}{surefire,failsafe}-reports
mkdir -p "$stages"

# Runs the command $2... as the stage $1, and keeps the reports that it leaves in the build directory $built of each
# module. A failure is for the report to tell: later stages still run.
stage() {
  local start=$SECONDS result=passed
  echo "=== $1"
  "${@:2}" </dev/null || result=FAILED
  mkdir -p "$stages/$1"
  find ./{*,*/*}/"${built:-target}"/{surefire,failsafe}-reports -name 'TEST-*.xml' -exec mv -t "$stages/$1" {} + 2>/dev/null || true
  printf '%s\t%s\t%d\t%d\n' "$1" "$result" "$start" "$SECONDS" >>"$stages/results"
}
