import FoundationEssentials
import Platform
import SystemPackage

/// The folder of `--state-dir`; docs/reference/formats.md describes its format.
struct StateFolder {
  let path: String

  /// The folder with the journal of the latest lines.
  var lines: String { "\(path)/lines" }
  /// The folder with a file for each incident.
  var incidents: String { "\(path)/incidents" }

  /// Creates the folder and makes sure that no other run uses it.
  ///
  /// `option` is the one that named it. Throws `Failure`.
  init(_ path: String, option: String) throws {
    self.path = path
    do {
      for folder in [path, "\(path)/lines", "\(path)/incidents"] { try System.makeFolder(folder) }
      guard try System.lock("\(path)/lock") else {
        throw Failure("another failscope uses \(path). Give each one a folder of its own with \(option).")
      }
      Self.nameHolder(in: "\(path)/lock")
    } catch let error as System.CallError {
      throw Failure("cannot use \(path): \(error). Choose another folder with \(option).")
    }
  }

  /// Lets a person find the process that holds the lock; a full disk is no reason not to run.
  private static func nameHolder(in lock: String) {
    guard let file = try? FileDescriptor.open(lock, .writeOnly, options: [.truncate, .closeOnExec]) else { return }
    _ = try? file.closeAfter { try file.writeAll("\(ProcessInfo.processInfo.processIdentifier)\n".utf8) }
  }
}
