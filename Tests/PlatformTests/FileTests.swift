import Platform
import TestSupport
import Testing

@Suite struct FileTests {
  @Test func aLargeFolderIsListedWholeAndDeletedWithItsValue() throws {
    var folder = try ScratchFolder()
    let (path, names) = (folder.path, (1...1200).map { "\($0).log" })
    for name in names { try folder.append([1], to: name) }
    #expect(try Set(System.names(inFolder: path)) == Set(names))
    _ = consume folder
    let error = #expect(throws: System.CallError.self) { try System.names(inFolder: path) }
    #expect(error?.description == "no such file or directory")
  }

  @Test func noOtherModuleImportsTheCLibrary() throws {
    let files = try runTool(["grep", "-rl", "import Glibc", "Sources"]).output.split(separator: "\n")
    // The line loop needs memchr and memcmp, and the parser compiler builds it without Platform.
    let others = files.filter { !$0.hasPrefix("Sources/Support/Platform/") }
    #expect(others == ["Sources/Support/LineLoop/Bytes/ByteSearch.swift"])
  }
}
