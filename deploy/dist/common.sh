# What the scripts of this directory share.
# shellcheck shell=bash disable=SC2034 # they use the variables
repo=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
target=${RAFTWOOD_DIST_TARGET:-$repo/deploy/dist/target}

pom_value() { sed -n "s:.*<$1>\(.*\)</$1>.*:\1:p" "$repo/pom.xml" | head -n 1; }
version=$(pom_value version)
built_at=$(pom_value project.build.outputTimestamp)

# The name that Debian and OCI images have for the architecture $1.
debian_architecture() {
  case $1 in
    x86_64) echo amd64 ;;
    aarch64) echo arm64 ;;
    *) echo "unsupported architecture '$1'; allowed: x86_64, aarch64" >&2 && return 2 ;;
  esac
}

# Exits unless all the programs $@ are installed.
require() {
  local program missing=
  for program; do
    command -v "$program" >/dev/null || missing+=" $program"
  done
  [[ -z $missing ]] || { echo "${0##*/}: install$missing" >&2 && exit 1; }
}

# Extracts the jar $1 into the new directory $2. Like pack_jar, it needs a JDK in $jdk.
unpack_jar() {
  mkdir "$2"
  (cd "$2" && "${jdk:?}/bin/jar" --extract --file "$1")
}

# Makes the jar $2 of the directory $1, which it removes; further arguments are options of jar.
pack_jar() {
  (cd "$1" && find . -type f -printf '%P\n' | sort >"$1.list" &&
    "${jdk:?}/bin/jar" --create --file "$2" --no-manifest --date "$built_at" "${@:3}" "@$1.list")
  rm -r "$1" "$1.list"
}

image_builder() { echo "${RAFTWOOD_IMAGE_BUILDER:-$(command -v docker || command -v podman || echo buildah)}"; }

write_checksums() { (cd "$target" && sha256sum raftwood* | tee SHA256SUMS); }
