import Diagnosis
import Model

/// Copies a member's data directory into an archive from which PostgreSQL can be started.
struct DataCopy {
  private(set) var commands: [Command] = []
  /// What can make the copy unusable, as a sentence.
  private(set) var caveat: String?

  /// The time in the file's name protects an earlier copy.
  init(of member: MemberOutlook, as state: String = "diverged") {
    let place = member.runtime
    let name = ShellWord.word(member.name.contains("/") ? nil : member.name, or: "MEMBER")
    func file(_ part: String) -> String { "\(name)-\(part)-$(date +%F-%H%M%S).tar" }
    let own = place.filling(member.dataDirectoryWord)
    let isGuessed = Placeholder.words.contains(own) && place.isDocker && place.removed == nil && !place.origin.isPodman
    let directory = isGuessed ? ShellWord.word(member.usualDataDirectory, or: own) : own
    // The shell creates the archive before tar runs, so a wrong path would leave an empty file that looks like a copy.
    if isGuessed {
      commands = [Command("\(place.docker) cp \(place.word):\(directory)/PG_VERSION -").writing(to: "/dev/null")]
    }
    // pg_wal and tablespaces often lie behind a link, and a reinit deletes its target.
    let options = "-chC \(directory) ."
    // The step before has stopped a second primary.
    let isContainerStopped = member.isHalted || place.isDocker && member.condition == .primary
    guard isContainerStopped else {
      commands += [Self.archiving(options, at: place, into: file(state))]
      return
    }
    let mounts = place.container?.mounts
    // podman-compose has no `cp`.
    if place.removed != nil || place.origin.isPodman
      || mounts?.contains(where: { (directory + "/").hasPrefix($0 + "/") }) == true
    {
      commands += [place.runningBeside("tar", options).writing(to: file(state))]
      return
    }
    // A new container would not see data that is on no volume, and docker cp follows only the link that it is given.
    commands += [(directory, state), (directory + "/pg_wal", "wal")].map { path, part in
      Command("\(place.docker) cp -L \(place.word):\(path) -").writing(to: file(part))
    }
    caveat = "Copy any tablespaces, too."
  }

  private static func archiving(_ options: String, at place: Runtime, into file: String) -> Command {
    switch place.kind {
    case .host where place.isRemote: place.running("sudo tar \(options)").writing(to: file)
    // The current folder may be the data directory.
    case .host: place.runningHere("sudo tar \(options)").writing(to: "~/\(file)")
    // A terminal would change the archive's bytes.
    case .composeService: Command("\(place.docker) exec -T \(place.word) tar \(options)").writing(to: file)
    case .container, .pod: place.running("tar \(options)").writing(to: file)
    }
  }
}
