#!/bin/sh
# Checks an archive of `cargo xtask package`: unpacks it outside the source tree, and runs a city.
#
#     ops/try-archive.sh ARCHIVE.tar.gz [PORT]
set -eu

archive=${1:?usage: $0 ARCHIVE.tar.gz [PORT]}
port=${2:-18080}
(cd "$(dirname "$archive")" && sha256sum --check --ignore-missing SHA256SUMS)
scratch=$(mktemp -d)
node=
trap '[ -z "$node" ] || kill "$node" || true; wait; rm -rf "$scratch"' EXIT
tar -xzf "$archive" -C "$scratch" --strip-components 1
cd "$scratch"
bin/fdnode serve city --name Porto --port "$port" &
node=$!
for page in ready desk/; do
    curl --fail --silent --noproxy '*' --retry 60 --retry-delay 1 --retry-all-errors \
        --output /dev/null "http://127.0.0.1:$port/$page"
done
kill -0 "$node"
echo "$(bin/fdnode --version) runs a city"
