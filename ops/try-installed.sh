#!/bin/sh
# Replaces a test's `fdnode serve` with a server that is set up as in docs/operate/services.md:
#
#     ops/try-installed.sh PACKAGE fdnode serve DIR [OPTIONS]
#
# It boots a minimal Debian from the folder DIR in a container, which shares this machine's loopback
# and ends with this process. There it installs the package, founds or restores the city with the
# options, hands it to the service, and prints the service's log. Needs root, and the packages
# `mmdebstrap` and `systemd-container`.
set -eu

package=${1:?usage: $0 PACKAGE fdnode serve DIR [OPTIONS]}
root=${4:?usage: $0 PACKAGE fdnode serve DIR [OPTIONS]}
shift 4
system=$("$(dirname "$0")/minimal-debian.sh" "$(dirname "$package")")
mkdir -p "$root/try"
tar -xf "$system" -C "$root" --exclude=./boot --exclude=./usr/lib/modules
cp "$package" "$root/try/fd.deb"
for option; do
    if [ -f "$option" ]; then cp "$option" "$root/try" && option=/try/${option##*/}; fi
    printf '%s\n' "$option"
done > "$root/try/options"

cat > "$root/try/steps.sh" <<'END'
set -eu
trap 'cat /try/*.log; journalctl --no-pager --unit fd' EXIT
apt-get install --yes /try/fd.deb > /try/install.log 2>&1
set --
while read -r option; do set -- "$@" "$option"; done < /try/options
fdnode serve /var/lib/fd/city "$@" > /try/serve.log 2>&1 &
until grep -qs ' is running at ' /try/serve.log; do kill -0 $!; sleep 0.2; done
kill -INT $!
wait $!
systemctl enable --now fd
journalctl --follow --lines all --output cat --unit fd
END
cat > "$root/etc/systemd/system/try.service" <<'END'
[Unit]
FailureAction=poweroff
[Service]
ExecStart=/bin/sh /try/steps.sh
StandardOutput=tty
END
exec systemd-nspawn --quiet --register=no --keep-unit --console=read-only --directory "$root" \
    --machine "fd-try-$$" --boot systemd.show_status=no systemd.mask=getty.target systemd.wants=try.service
