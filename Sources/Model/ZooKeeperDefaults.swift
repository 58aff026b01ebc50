/// What a ZooKeeper server does with its usual `tickTime`.
public enum ZooKeeperDefaults {
  /// `maxSessionTimeout`, in seconds.
  public static let longestSession = 40
}
