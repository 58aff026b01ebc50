public enum Version {
  public static let current = "0.6.0"
}
