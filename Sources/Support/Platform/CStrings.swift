import Glibc

/// An array of C strings, freed with this value.
public struct CStrings: ~Copyable {
  private let pointers: UnsafeMutableBufferPointer<UnsafePointer<CChar>?>

  /// Copies the strings; nil becomes a null pointer.
  public init(_ texts: [String?]) {
    pointers = .allocate(capacity: texts.count)
    _ = pointers.initialize(from: texts.map { $0.flatMap { strdup($0).map { UnsafePointer($0) } } })
  }

  deinit {
    for pointer in pointers { free(UnsafeMutablePointer(mutating: pointer)) }
    pointers.deallocate()
  }

  /// Valid as long as this value exists.
  public var start: UnsafePointer<UnsafePointer<CChar>?>? { UnsafePointer(pointers.baseAddress) }
}
