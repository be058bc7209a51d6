#!/bin/sh
# Checks an archive or a package of `cargo xtask package` under systemd, in a minimal Debian that
# QEMU runs without a network:
#
#     ops/try-services.sh ARCHIVE_OR_PACKAGE [THAT_OF_AN_EARLIER_RELEASE]
#
# try-services-guest.sh has the steps. Without an earlier release, the file replaces itself in the
# upgrade. Needs root on Debian for x86-64, and the packages `mmdebstrap` and `qemu-system-x86`.
set -eu

new=${1:?usage: $0 ARCHIVE_OR_PACKAGE [THAT_OF_AN_EARLIER_RELEASE]}
old=${2:-$new}
ops=$(dirname "$0")
boot_within_s=1200
system=$("$ops/minimal-debian.sh" "$(dirname "$new")")
scratch=$(mktemp -d)
trap 'rm -rf --one-file-system "$scratch"' EXIT
trap 'exit 1' INT TERM

root=$scratch/root
mkdir -p "$root/try/old/target" "$root/try/new/target"
tar -xf "$system" -C "$root"
cp "$old" "$(dirname "$old")/SHA256SUMS" "$root/try/old/target"
cp "$new" "$(dirname "$new")/SHA256SUMS" "$root/try/new/target"
cp -r "$ops/try-services-guest.sh" "$ops/../docs/operate" "$root/try"
cat > "$root/etc/systemd/system/try.service" <<'END'
[Unit]
SuccessAction=reboot
FailureAction=reboot
[Service]
User=root
ExecStart=/bin/sh /try/try-services-guest.sh
StandardOutput=tty
END
mke2fs -q -t ext4 -d "$root" "$scratch/disk" 8G

for boot in 1 2; do
    options="root=/dev/vda rw console=ttyS0 quiet panic=-1 mitigations=off systemd.show_status=no"
    options="$options systemd.mask=getty.target systemd.wants=try.service systemd.setenv=BOOT=$boot"
    # Westmere is the oldest processor with the instructions that the manual asks for.
    timeout --foreground "$boot_within_s" qemu-system-x86_64 -nodefaults -nic none -display none \
        -cpu Westmere -m 2G -no-reboot -serial stdio \
        -drive "file=$scratch/disk,format=raw,if=virtio,cache=unsafe" \
        -kernel "$root"/boot/vmlinuz-* -initrd "$root"/boot/initrd.img-* -append "$options" \
        < /dev/null | tee "$scratch/log"
    if ! grep -q "^boot $boot has passed" "$scratch/log"; then
        echo "FAILED: boot $boot with $new had an error, or took over $boot_within_s s" >&2
        exit 1
    fi
done
echo "$new works under systemd"
