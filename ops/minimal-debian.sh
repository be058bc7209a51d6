#!/bin/sh
# Prints the path of a tar file with a minimal Debian system, and makes it in FOLDER if it is missing:
#
#     ops/minimal-debian.sh FOLDER
#
# Needs root on Debian for x86-64, and the package `mmdebstrap`.
set -eu

# The programs need the C library of the system that they were built on.
suite=$(. /etc/os-release && echo "$VERSION_CODENAME")
system=${1:?usage: $0 FOLDER}/debian-$suite.tar

if [ ! -f "$system" ]; then
    scratch=$(mktemp -d)
    trap 'rm -rf --one-file-system "$scratch"' EXIT
    trap 'exit 1' INT TERM
    apt-config dump | sed -n '/^Acquire::\(http\|Check\)/p' > "$scratch/apt.conf"
    apt-get indextargets --format 'deb $(REPO_URI) $(RELEASE) $(COMPONENT)' \
        'Origin: Debian' 'Identifier: Packages' | sort -u |
        mmdebstrap --variant=apt --aptopt="$scratch/apt.conf" \
            --include=linux-image-cloud-amd64,systemd-sysv,ca-certificates,curl,pebble \
            "$suite" "$scratch/system.tar" - >&2
    mv "$scratch/system.tar" "$system"
fi
echo "$system"
