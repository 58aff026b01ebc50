import Diagnosis
import Model

/// Starts, stops and reloads a program with the tool that runs it: Docker, systemd, supervisord or Kubernetes.
extension Runtime {
  /// In Kubernetes the controller starts a pod, so the command shows why it does not.
  func starting(_ program: String = "patroni") -> Command {
    if kind == .host || isStoppedBySupervisor(program), let command = supervising("start", program) { return command }
    switch kind {
    case .host: return runningHere("sudo systemctl start \(unit(of: program))")
    case .pod: return Command("kubectl describe pod \(word)", .reads)
    case .container, .composeService: return startingContainer
    }
  }

  var startingContainer: Command {
    let text =
      if let removed {
        "\(removed.compose) up --detach --no-deps \(removed.serviceWord)"
      } else if kind == .composeService, origin.isPodman {
        "\(docker) start \(word)"
      } else if kind == .composeService {

        // Plain `up` may replace this service and all that it depends on, and `start` starts and awaits those.
        "\(docker) up --detach --no-deps --no-recreate \(word)"
      } else {
        "docker \(container?.state == "paused" ? "unpause" : "start") \(word)"
      }
    return Command(text).changed { $0.startedContainer = word }
  }

  /// A container is stopped as a whole, which also ends a server that has outlived Patroni.
  func stopping(_ program: String = "patroni") -> Command {
    ((kind == .host ? supervising("stop", program) : nil) ?? controlling("stop", program)).interrupting
  }

  func restarting(_ program: String = "patroni") -> Command {
    (supervising("restart", program) ?? controlling("restart", program)).interrupting
  }

  /// Loads an edited configuration; a container is restarted, as it may not see a file that an editor has replaced.
  func reloading(_ program: String) -> Command {
    guard kind == .host else { return controlling("restart", program).interrupting }
    return supervising("signal HUP", program) ?? controlling("reload", program)
  }

  /// The risk of `reloading`, with a leading blank; empty on a host.
  var reloadRisk: String {
    kind == .host ? "" : " Loading the new configuration restarts the container, which ends all sessions through it."
  }

  /// Reloads HAProxy without ending sessions; nil if only a restart is known to work.
  var reloadingProxy: Command? {
    if kind == .host, supervised["haproxy"] == nil { return controlling("reload", "haproxy") }
    return proxyMaster.map { signalling("USR2", [$0]) }
  }

  /// Small images have `kill` only in their shell.
  func signalling(_ signal: String, _ ids: [Int]) -> Command {
    let command = "kill -\(signal) " + ids.map(String.init).joined(separator: " ")
    return kind == .host ? runningHere("sudo " + command) : runningScript(command)
  }

  /// Whether supervisord goes on without the program, so that a start of the container would do nothing.
  func isStoppedBySupervisor(_ program: String) -> Bool { supervised[program]?.isStopped == true && !isHalted }

  /// Nil unless supervisord runs the program.
  private func supervising(_ verb: String, _ program: String) -> Command? {
    guard let supervision = supervised[program], !isHalted else { return nil }
    let file = supervision.file.map { "-c \(ShellWord.argument($0)) " } ?? ""
    let command = "supervisorctl \(file)\(verb) \(ShellWord.word(supervision.name, or: "UNIT"))"
    // supervisord runs as the container's own user, and not as the owner of the data.
    var place = self
    place.container?.user = nil
    return place.runningHere(kind == .host ? "sudo " + command : command)
  }

  private func controlling(_ verb: String, _ program: String) -> Command {
    switch kind {
    case .host: runningHere("sudo systemctl \(verb) \(unit(of: program))")
    case .container: Command("docker \(verb) \(word)")
    case .composeService:
      Command("\(docker) \(verb)\(verb == "restart" && !origin.isPodman ? " --no-deps" : "") \(word)")
    case .pod: Command("kubectl delete pod \(word)")
    }
  }
}
