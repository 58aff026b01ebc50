/// How supervisord runs a program.
package struct Supervision: Hashable, Sendable {
  /// As `supervisorctl` takes it.
  package var name: String
  /// supervisord's configuration file; nil if it is not known.
  package var file: String?
  /// Whether the program has ended while supervisord goes on.
  package var isStopped: Bool

  package init(name: String, file: String? = nil, isStopped: Bool) {
    (self.name, self.file, self.isStopped) = (name, file, isStopped)
  }
}
