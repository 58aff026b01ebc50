import Glibc

/// What a socket is waited for.
public enum Readiness {
  case reading, writing, either

  private var events: Int32 { self == .reading ? POLLIN : self == .writing ? POLLOUT : POLLIN | POLLOUT }

  /// Waits until a deadline.
  ///
  /// False once the deadline has passed; true if the socket is ready or broken, which libpq's next call reports.
  public func wait(for socket: Int32, until deadline: ContinuousClock.Instant) -> Bool {
    var request = pollfd(fd: socket, events: Int16(events), revents: 0)
    while true {
      let left = ContinuousClock.now.duration(to: deadline)
      guard left > .zero else { return false }
      let milliseconds = left.components.seconds * 1000 + left.components.attoseconds / 1_000_000_000_000_000 + 1
      let count = poll(&request, 1, Int32(min(60_000, milliseconds)))
      if count > 0 { return true }
      if count < 0, errno != EINTR, errno != EAGAIN { return true }
    }
  }
}
