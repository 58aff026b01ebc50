/// Adds the default command to ArgumentParser's completion scripts, which complete nothing until a command is named.
enum CompletionScript {
  static func withDefaultCommand(_ script: String) -> String {
    if script.hasPrefix("#compdef") {
      return script.replacing("\n_failscope() {", with: "\n\(zsh)\n\n_failscope_named() {")
    }
    return script + "\n\n" + (script.hasPrefix("#!") ? bash : fish)
  }

  private static var names: [String] { Failscope.commandNames + ["help"] }

  private static var bash: String {
    """
    _failscope_with_default() {
        case "${COMP_CWORD}:${COMP_WORDS[1]}" in
        1:-*) ;;
        1:*) _failscope "${@}" ;;
        \(names.map { "*:\($0)" }.joined(separator: "|"))) _failscope "${@}"; return ;;
        esac
        local -a COMP_WORDS=("${COMP_WORDS[0]}" analyze "${COMP_WORDS[@]:1}")
        local -i COMP_CWORD=$((COMP_CWORD + 1))
        _failscope "${@}"
    }
    complete -o filenames -F _failscope_with_default failscope
    """
  }

  private static var zsh: String {
    """
    _failscope() {
        case "${CURRENT}:${words[2]}" in
        2:-*) ;;
        2:*) _failscope_named ;;
        *:(\(names.joined(separator: "|")))) _failscope_named; return ;;
        esac
        words=("${words[1]}" analyze "${(@)words[2,-1]}")
        ((CURRENT++))
        _failscope_named
    }
    """
  }

  private static var fish: String {
    """
    function __failscope_complete_default
        set -l typed (commandline -opc)
        contains -- "$typed[2]" \(names.joined(separator: " ")); and return
        set -e typed[1]
        set -l line failscope analyze (string escape -- $typed)
        set -l token (commandline -ct)
        complete -C "$line $token"
    end
    complete -c failscope -a '(__failscope_complete_default)'
    """
  }
}
