import Model
@_spi(Story) import Timeline

/// A command that somebody has pasted, such as `$ docker stop pg1`; one parser reads those of all tools.
struct TypedLine {
  let program: String
  /// Without the prompt, and for patronictl without the way to it.
  let command: String

  private static let tools: Set<Substring> = [
    "docker", "docker-compose", "podman", "podman-compose", "kubectl", "oc", "systemctl", "service", "supervisorctl",
    "kill", "pkill", "killall", "pg_ctl", "pg_ctlcluster", "etcdctl", "repmgr", "reboot", "shutdown", "iptables",
  ]

  init?(_ line: Occurrence) {
    guard line.kind == .operatorCommand, line.component.name == "patronictl" else { return nil }
    let words = line.text.prefix(400).split(separator: " ")
    func name(_ word: Substring) -> Substring { word.split(separator: "/").last ?? word }
    if let start = words.firstIndex(where: { name($0) == "patronictl" }) {
      let rest = words[start...].drop { $0 != line[.action] ?? "" }
      program = "patronictl"
      command = ([program] + (rest.isEmpty ? words[(start + 1)...] : rest).map(String.init)).joined(separator: " ")
      return
    }
    let typed = words.drop { !Self.tools.contains(name($0)) }
    program = typed.first.map { String(name($0)) } ?? "shell"
    command = (typed.isEmpty ? words[...] : typed).joined(separator: " ")
  }
}
