# shellcheck shell=bash
# What a shell script of this folder does with its arguments before anything else. The functions read `$0`, so call them before `cd`.

# answer_help ARGUMENT…: for --help or -h, prints the comment at the top of the script and exits.
answer_help() {
    local word
    for word in "$@"; do
        case $word in
            --help | -h)
                sed -n '2,/^set /s/^# \{0,1\}//p' "$0"
                exit 0
                ;;
        esac
    done
}

# refuse WORD: names an argument that the script does not know, and exits.
refuse() {
    echo "deploy/${0##*/}: unknown argument $1; see deploy/${0##*/} --help" >&2
    exit 2
}

# refuse_other_flags "FLAG FLAG …" ARGUMENT…: refuses every flag but these. As in Python's argparse, a flag may be abbreviated.
refuse_other_flags() {
    local word
    for word in "${@:2}"; do
        [[ $word != -* || $word == --* && " $1" == *" ${word%%=*}"* ]] || refuse "$word"
    done
}
