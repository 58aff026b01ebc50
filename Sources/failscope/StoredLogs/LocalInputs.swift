import HostAccess
import Platform
import Reading
import LogStores

/// The paths on the command line, with what each file in them is.
final class LocalInputs {
  /// A pipe with an archive is replaced by a copy, which can be read more than once.
  private(set) var paths: [String] = []
  private(set) var survey = InputSurvey()
  private var kindsOfPipes: [String: InputKind] = [:]
  private var copies: [(path: String, pipe: String)] = []
  private var folder: ScratchFolder?

  init() {}

  init(_ given: [String]) throws {
    for path in given {
      guard path == "-" || System.isPipe(path), case let kind = InputKind(at: path), kind != .text else {
        paths.append(path)
        continue
      }
      paths.append(kind == .archive || kind == .bundle ? try copy(of: path) : path)
      kindsOfPipes[path] = kind
    }
    survey = InputSurvey(paths.filter { !HostAddress.isAddress($0) && !StoreAddress.isAddress($0) })
  }

  private func copy(of pipe: String) throws -> String {
    var scratch = try folder.take() ?? ScratchFolder()
    let name = "\(copies.count)/stdin"
    do {
      let blocks = try ByteStream(pipe)
      try scratch.write(to: name) { try blocks.next() }
    } catch {
      throw Failure("\(pipe): \(error).")
    }
    copies.append(("\(scratch.path)/\(name)", pipe))
    folder = consume scratch
    return copies[copies.count - 1].path
  }

  var pipeWithReport: String? { paths.first { kindsOfPipes[$0] == .report } }

  var hasCopies: Bool { !copies.isEmpty }

  func rename(_ text: inout String) { for copy in copies { text.replace(copy.path, with: copy.pipe) } }

  func files(_ kind: InputKind, at path: String) -> [String] {
    kindsOfPipes[path] == kind ? [path] : survey.files(kind, at: path)
  }

  func files(_ kind: InputKind) -> [String] { paths.flatMap { files(kind, at: $0) }.sorted() }

  /// Nil unless there is one bundle and no other log.
  var onlyBundle: String? {
    guard paths.count == 1, survey.logs(at: paths[0]).isEmpty, files(.hostOutput).isEmpty else { return nil }
    let bundles = files(.bundle)
    return bundles.count == 1 && survey.losses(at: paths[0]).allSatisfy { $0.path.hasPrefix(bundles[0]) }
      ? bundles[0] : nil
  }
}
