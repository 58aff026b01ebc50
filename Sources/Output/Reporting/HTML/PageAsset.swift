import FoundationEssentials
import Hashing

/// The style sheet or the script of the page.
struct PageAsset {
  static let style = PageAsset(EmbeddedFiles.report_css)
  static let script = PageAsset(EmbeddedFiles.report_js)

  let text: String
  /// The hash for the Content Security Policy.
  let hash: String

  private init(_ file: String) {
    text = "\n" + file
    hash = "sha256-\(Data(SHA256.hash(Array(text.utf8))).base64EncodedString())"
  }
}
