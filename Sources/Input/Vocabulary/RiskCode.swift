/// The kinds of trouble that last while writes may still work.
public enum RiskCode: String, Codable, CaseIterable, Hashable, Sendable {
  case archiving, subscription, wraparound, damage, storage, slot, replay, configuration
  case dcsMember = "dcs_member"
  case dcsContact = "dcs_contact"
  case route, entrance
  case repeatedError = "repeated_error"
  /// Only in the alerts of `tail`: something else has ruled out an all-clear for minutes.
  case noAllClear = "no_all_clear"
}
