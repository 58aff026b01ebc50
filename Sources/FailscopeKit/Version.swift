public enum Version {
  public static let current = "0.7.0"
}
