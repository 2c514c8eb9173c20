# shellcheck shell=bash
# Lets root type the services' commands as the manual prints them: `ledger verify` for the program with its configuration file.
#
#   . /usr/share/zvonok/commands.sh

zvonok_service() {
    local program=/usr/lib/zvonok/kept/$1/current/$1 config=/etc/zvonok/$1.yaml
    shift
    case " $* " in
    "  " | " settings "* | " asyncapi " | " help "* | *" --help "* | " --version " | *" --config "*) "$program" "$@" ;;
    *) "$program" "$@" --config "$config" ;;
    esac
}

identity() { zvonok_service identity "$@"; }
ledger() { zvonok_service ledger "$@"; }
canteen() { zvonok_service canteen "$@"; }
access() { zvonok_service access "$@"; }
journal() { zvonok_service journal "$@"; }
notifier() { zvonok_service notifier "$@"; }
