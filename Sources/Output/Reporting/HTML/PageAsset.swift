import FoundationEssentials
import Hashing

/// The style sheet or the script of the page.
struct PageAsset {
  static let style = PageAsset(PackageResources.report_css)
  static let script = PageAsset(PackageResources.report_js)

  let text: String
  /// The hash for the Content Security Policy.
  let hash: String

  private init(_ file: [UInt8]) {
    let bytes = [UInt8(ascii: "\n")] + file
    text = String(decoding: bytes, as: UTF8.self)
    hash = "sha256-\(Data(SHA256.hash(bytes)).base64EncodedString())"
  }
}
