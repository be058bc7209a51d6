# Steps of try-services.sh, which run as root inside its virtual machine, in two boots. They take
# their commands from the manual, so that a wrong manual fails.
set -eux
trap '[ $? = 0 ] || { cat /try/*.log; journalctl --boot --lines 80; }' EXIT
export SYSTEMD_PAGER= SYSTEMD_COLORS=0 SSL_CERT_FILE=/try/roots.pem CURL_CA_BUNDLE=/try/roots.pem
export FD_URL=https://food.example.net FD_LOGIN=olga@example.org FD_PASSWORD='a long test password'
cd /try
if [ -f new/target/fd_*.deb ]; then kind=package; else kind=archive; fi

# Prints a block of commands of a page in docs/operate, which begins with these words.
block() (
    set +x
    awk -v first="$2" -v kind="$kind" '
        !sub(/^    +/, "") { if (found) exit; next }
        index($0, first) == 1 { found = 1 }
        found && (kind == "archive" || !/# only with the archive/) { print }
        END { if (!found) print "echo the manual lacks: " first "; exit 1" }' "/try/operate/$1"
)
follow() { block "$@" | sh -eux; }

eventually() (
    set +x
    for _ in $(seq 120); do "$@" && exit; sleep 2; done
    exit 1
)
get() { curl --fail --silent --max-time 60 "$@"; }
ctl() { fdctl --timeout 120 "$@"; }
pid() { systemctl show --property MainPID --value "$1"; }

install_from() {
    case $kind in
    archive) (cd "$1/target" && follow services.md 'sha256sum') ;;
    package) (cd "$1" && follow services.md 'apt-get install ./target') ;;
    esac
}

# Starts Pebble in place of Let's Encrypt. It has a new root at each start.
start_authority() {
    PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config pebble.json > pebble.log 2>&1 &
    eventually get --cacert pebble.pem https://localhost:15000/roots/0 >> roots.pem
}

prepare_machine() {
    echo '127.0.0.1 localhost food.example.net desk.food.example.net' > /etc/hosts
    echo 'APT::Get::Assume-Yes "1"; APT::Get::ReInstall "1"; quiet "1";' > /etc/apt/apt.conf.d/try
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost \
        -addext subjectAltName=DNS:localhost -addext basicConstraints=CA:FALSE \
        -keyout pebble.key -out pebble.pem
    echo '{"pebble": {"listenAddress": "localhost:14000", "httpPort": 80,
        "managementListenAddress": "localhost:15000",
        "certificate": "pebble.pem", "privateKey": "pebble.key"}}' > pebble.json
}

# Founds the city by hand, ends it as Ctrl-C does, and hands it to the service.
found() {
    lines=$(block services.md 'fdnode serve /var/lib/fd/city --name')
    authority='--acme-directory https://localhost:14000/dir --acme-ca pebble.pem'
    sh -c "exec $(echo "$lines" | head -n 1) $authority" > serve.log 2>&1 &
    eventually grep -q 'has its certificate' serve.log
    get "$FD_URL/v1/first-operator" --output /dev/null --json "{\"name\": \"Olga\",
        \"secret\": \"$(sed -n 's/.*#first=//p' serve.log)\",
        \"login\": \"$FD_LOGIN\", \"password\": \"$FD_PASSWORD\"}"
    echo '[{"ref": "a", "restaurant":
        {"name": "Casa", "address": "Rua 4", "position": [-8.61, 41.15], "hours": {}}}]' > a.json
    ctl restaurant import a.json
    kill -INT $!
    wait $!
    echo "$lines" | tail -n +2 | sh -eux
    eventually get "$FD_URL/ready"
}

# Imports a menu with this dish. The page faults of the node's children show that one parsed it.
import_menu() {
    restaurant=$(ctl restaurant list | grep -o 'res_[0-9a-z]*')
    faults=$(cut -d ' ' -f 11 "/proc/$(pid fd)/stat")
    printf 'name,price\n%s,4.50\n' "$1" | ctl menu import - --restaurant "$restaurant"
    [ "$(cut -d ' ' -f 11 "/proc/$(pid fd)/stat")" -gt "$faults" ]
}

upgrade() {
    before=$(pid fd)
    install_from new
    readlink "/proc/$before/exe" | grep deleted
    import_menu Bacalhau
    follow services.md 'systemctl daemon-reload'
    [ "$(pid fd)" != "$before" ]
    eventually get "$FD_URL/ready"
    [ "$(ctl menu export --restaurant "$restaurant" | grep -c 'Caldo\|Bacalhau')" = 2 ]
}

# Runs the other two services, and makes the directory read its file again.
run_from_files() {
    fdctl config init city --nodes 1
    follow services.md 'install -d'
    cp city/directory.toml city/boundary.geojson /etc/fd
    chown -R fd: /etc/fd/*
    systemctl enable --now fddirectory
    eventually get --output /dev/null http://127.0.0.1:8080/v1/city
    systemctl reload fdnode@node1
    sed -i 's/^name = .*/name = "Reloaded"/' /etc/fd/directory.toml
    block directory.md 'fdctl config check /etc/fd' | grep -v '^curl' | sh -eux
    eventually sh -c 'curl --silent http://127.0.0.1:8080/v1/cities | grep Reloaded'
}

if [ "$BOOT" = 1 ]; then
    prepare_machine
    start_authority
    install_from old
    found
    services=fd
else
    eventually get "$FD_URL/ready"
    start_authority
    follow serve.md 'systemctl stop fd'
    eventually get --output /dev/null https://desk.food.example.net/desk/
    systemctl reload fd
    import_menu Caldo
    upgrade
    run_from_files
    services='fd fdnode@node1 fddirectory'
fi
for service in $services; do systemctl is-active "$service"; done
[ -z "$(find /var/lib/fd -mindepth 1 ! -user fd)" ]
# A service that ends by itself is started again, which would hide the failure.
if journalctl | grep -E 'fd[a-z0-9@]*\.service: (Failed|Scheduled restart)'; then exit 1; fi
echo "boot $BOOT has passed"
