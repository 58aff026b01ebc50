extension Setting {
  /// What a bare number means to PostgreSQL, in megabytes or in seconds.
  private static let units: [String: Double] = [
    (1.0 / 128, "shared_buffers effective_cache_size temp_buffers wal_buffers"),
    (
      1.0 / 1024,
      "work_mem maintenance_work_mem autovacuum_work_mem logical_decoding_work_mem temp_file_limit log_temp_files"
    ),
    (1.0, "wal_keep_size max_slot_wal_keep_size max_wal_size min_wal_size"),
    (1.0, "checkpoint_timeout archive_timeout autovacuum_naptime authentication_timeout wal_receiver_status_interval"),
    (0.001, "statement_timeout lock_timeout deadlock_timeout idle_in_transaction_session_timeout idle_session_timeout"),
    (0.001, "wal_sender_timeout wal_receiver_timeout max_standby_streaming_delay max_standby_archive_delay"),
    (0.001, "log_min_duration_statement log_autovacuum_min_duration"),
  ].reduce(into: [:]) { (units, row: (Double, String)) in for name in row.1.words { units[name] = row.0 } }

  /// Whether both are known, and are no two spellings of one value.
  func differs(from other: Setting) -> Bool {
    // A host would have shown the same value in both places.
    if fingerprint != nil, other.printable != nil { return true }
    if other.fingerprint != nil, printable != nil { return true }
    if let fingerprint, let others = other.fingerprint {
      return fingerprint.series == others.series && fingerprint != others
    }
    guard let value, let others = other.value, value.lowercased() != others.lowercased() else { return false }
    if let isOn, ![value, others].contains("quorum"), isOn == other.isOn { return false }
    guard let size, let otherSize = other.size else { return true }
    // Without the unit, a bare number may stand for any of PostgreSQL's.
    guard Self.units[name] == nil, (number == nil) != (other.number == nil), !text.contains("."),
      !other.text.contains(".")
    else { return abs(size - otherSize) > 1e-9 }
    let (bare, full) = number == nil ? (otherSize, size) : (size, otherSize)
    return !(Self.units.values + [60]).contains { abs(bare * $0 - full) < 1e-9 }
  }

  /// Orders the values of one key.
  var size: Double? {
    if name == "wal_level" { return ["minimal": 0, "archive": 1, "hot_standby": 1, "replica": 1, "logical": 2][text] }
    return number.map { Double($0) * Self.units[name, default: 1] } ?? megabytes ?? seconds()
  }
}
