public enum Version {
  public static let current = "0.8.0"
}
