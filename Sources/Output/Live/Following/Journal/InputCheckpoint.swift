import Platform
public import Reading

/// How far an input was read, for the next run.
public struct InputCheckpoint: Hashable, Sendable {
  public var identity: InputIdentity
  /// How far its file was read; nil for a pipe.
  public private(set) var place: FileOffset?
  /// The last bytes before `place`, with `ReadPosition.anyByte` for those of a secret.
  private(set) var tail: [UInt8] = []

  /// This many bytes identify a file.
  static let tailLength = 256

  init(identity: InputIdentity) {
    self.identity = identity
  }

  var position: ReadPosition? { place.map { ReadPosition(place: $0, tail: tail) } }

  func isSameLog(as found: InputPlan.Input) -> Bool {
    !Set(found.files.map(Self.resolved)).isDisjoint(
      with: [identity.path, place?.path ?? identity.path].map(Self.resolved)
    )
  }

  /// The same for all spellings of a path.
  static func resolved(_ path: String) -> String { System.realPath(of: path) ?? path }

  /// Whether `found` is this log after a rename or seen from another working directory, with no new file under the old name yet.
  func wasRenamed(to found: InputPlan.Input) -> Bool {
    guard let position, !position.tail.isEmpty, FileState(path: position.place.path) == nil else { return false }
    return identity.name == found.identity.name && identity.program == found.identity.program

      && position.rest(of: found.files) != nil
  }

  /// `place` is the offset after `bytes`.
  mutating func read(_ bytes: [UInt8], to place: FileOffset?) {
    if self.place?.path != place?.path { tail = [] }
    tail = Array((tail + bytes.suffix(Self.tailLength)).suffix(Self.tailLength))
    self.place = place
  }

  mutating func endFile() {
    tail = []
    place?.offset = 0
  }
}
