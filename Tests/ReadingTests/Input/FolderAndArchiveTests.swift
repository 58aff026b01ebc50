import Foundation
import TestSupport
import Testing

@testable import Reading

/// What is read of folders and archives, and what is said about the rest.
@Suite(.slow)
struct FolderAndArchiveTests {
  private static let lines = (10..<40).map { "2025-08-10 21:57:\($0),333 INFO: line \($0)" }

  /// Python's standard library writes neither 7z nor lz4, so these are put together without compression.
  private static let tools = #"""
    import base64, bz2, gzip, io, json, lzma, os, struct, sys, tarfile, zipfile, zlib
    os.chdir(sys.argv[1])
    lines = sys.argv[2:]
    text = "".join(line + "\n" for line in lines)
    log = text.encode()
    def write(name, data):
        os.makedirs(os.path.dirname(name) or ".", exist_ok=True)
        with open(name, "wb") as file: file.write(data.encode() if isinstance(data, str) else data)
    def zipped(files):
        out = io.BytesIO()
        with zipfile.ZipFile(out, "w") as archive:
            for name, data in files.items(): archive.writestr(name, data)
        return out.getvalue()
    def tar(name, data):
        out, info = io.BytesIO(), tarfile.TarInfo(name)
        info.size = len(data)
        with tarfile.open(fileobj=out, mode="w") as archive: archive.addfile(info, io.BytesIO(data))
        return out.getvalue()
    def seven(name, data):
        size, name = b"\xff" + struct.pack("<Q", len(data)), b"\0" + (name + "\0").encode("utf-16-le")
        index = bytes.fromhex("010406000109") + size + bytes.fromhex("00070b01000101000c") + size
        index += bytes.fromhex("00080000050111") + bytes([len(name)]) + name + b"\0\0"
        start = struct.pack("<QQI", len(data), len(index), zlib.crc32(index))
        return bytes.fromhex("377abcaf271c0004") + struct.pack("<I", zlib.crc32(start)) + start + data + index
    def lz4(data): return bytes.fromhex("04224d18604082") + struct.pack("<I", len(data) | 1 << 31) + data + bytes(4)
    def mail(data):
        head = "From: a@example.com\nMIME-Version: 1.0\nContent-Transfer-Encoding: base64\n\n"
        return head + base64.encodebytes(data).decode()

    """#

  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private func make(_ script: String) throws {
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.arguments = ["python3", "-c", Self.tools + script, folder.path] + Self.lines
    try process.run()
    process.waitUntilExit()
    try #require(process.terminationStatus == 0)
  }

  private func read() -> (lines: [ReadLine], notes: [InputDiagnostic]) {
    var reader = LineReader(plan: InputPlan(paths: [folder.path]))
    var lines: [ReadLine] = []
    while let batch = reader.next() { lines += ReadLine.lines(batch, reader.sources) }
    return (lines, reader.diagnostics)
  }

  @Test(arguments: [
    #"write("incident.html", "<html><body><pre>" + text + "</pre></body></html>")"#,
    #"write("logs.yaml", "".join(f"---\nat: '{x[:10]}T{x[11:19]}Z'\nlog:\n  text: '{x}'\n" for x in lines))"#,
    #"write("x.json", "Exported\n" + json.dumps([{"at": f"{x[:10]}T{x[11:19]}Z", "line": x} for x in lines]))"#,
    #"write("m.eml", mail(log))"#,
    #"write("issue.md", log)"#,
    #"write("pg1.log.bak", log)"#,
    #"write("pg1.log-20250810.xz", lzma.compress(log))"#,
    #"write("pg1.log.lz4", lz4(log))"#,
    #"write("logs.7z", seven("pg1.log", log))"#,
    #"write("ticket.zip", zipped({"logs.7z": seven("pg1.log", log)}))"#,
    #"write("ticket.tar", tar("logs.7z", seven("pg1.log", log)))"#,
    #"write("1.zip", zipped({"2.tgz": gzip.compress(tar("3.zip", zipped({"pg1.log": log})))}))"#,
  ])
  func aLogIsFoundInAnyForm(script: String) throws {
    try make(script)
    #expect(read().lines.map(\.payload).filter { !$0.isEmpty } == Self.lines)
    #expect(read().notes == [])
  }

  @Test(arguments: [
    (#"write("system.journal", b"LPKSHHRH" + bytes(100))"#, "binary journal"),
    (#"write("logs.xlsx", zipped({"[Content_Types].xml": "<Types/>"}))"#, "office file"),
    (#"write("logs.rtf", "{\\rtf1 " + text)"#, "word processor"),
    (#"write("logs.pdf", "%PDF-1.4")"#, "PDF"),
    (#"write("logs.rar", b"Rar!\x1a\x07\x01\0")"#, "RAR"),
    (#"write("pg1.log.lzma", lzma.compress(log, lzma.FORMAT_ALONE))"#, "no text"),
    (#"write("m.eml", mail(zipped({"pg1.log": gzip.compress(log, mtime=0)})))"#, "attached archive"),
    (#"write("m.eml", mail(seven("pg1.log", gzip.compress(log, mtime=0))))"#, "attached archive"),
    (#"write("m.log", mail(zipped({"pg1.log": gzip.compress(log, mtime=0)})))"#, "attached archive"),
    (#"write("pg1.log", log * 100 + zipped({"pg2.log": gzip.compress(log, mtime=0)}))"#, "another form"),
    (#"os.symlink("gone", "pg1.log")"#, "link is broken"),
    (#"write("ticket.tar", tar("logs.7z", seven("pg1.log", log + bytes(64 << 20))))"#, "7z of over 64 MB"),
    (#"write("1.zip", zipped({"2.zip": zipped({"3.zip": zipped({"4.zip": zipped({"a.log": log})})})}))"#, "too many"),
  ])
  func whatMayHoldALogIsALoss(script: String, cause: String) throws {
    try make(script)
    let notes = read().notes
    #expect(notes.map(\.isLoss) == [true])
    #expect(notes.first?.reason.contains(cause) == true)
  }

  @Test(arguments: [
    #"write("topology.pdf", "%PDF-1.4")"#, #"write("runbook.doc", bytes(range(256)))"#,
    ##"write("runbook.md", "# Failover\n" + text)"##,
  ])
  func aDocumentIsOnlyNamed(script: String) throws {
    try make(script + #"; write("pg1.log", log)"#)
    #expect(read().lines.count == Self.lines.count)
    #expect(read().notes.map(\.isLoss) == [false])
  }

  @Test func oneNoteNamesTheOtherFiles() throws {
    try make(
      #"""
      write("pg1.log", log)
      write("README.md", "".join(f"Then:\n{x}\nwhich is fine.\n" for x in lines))
      write("conf/parser.yaml", "".join(f"- id: a\n  example: '{x}'\n" for x in lines))
      write("core", bytes(range(256)))
      os.symlink("gone", "latest")
      write("patroni.yml.bak", "ttl: 30\n")
      write("truth.json", json.dumps({"at": "2025-08-10T21:57:23Z"}, indent=1))
      """#
    )
    let (lines, notes) = read()
    #expect(lines.map(\.payload) == Self.lines)
    let reason = "6 other files were not read: README.md, conf/parser.yaml, core, latest, patroni.yml.bak …"
    #expect(notes.map(\.reason) == [reason])
    #expect(notes.map(\.isLoss) == [false])
  }

  @Test func theFilesOfAnArchiveShareOneBudget() throws {
    try make(#"write("a.zip", zipped(dict.fromkeys("abcd", bz2.compress(b"x" * (30 << 20)))))"#)
    let opener = FileOpener()
    let faults = ["a", "b", "c", "d"].map { name -> String? in
      do throws(FileError) {
        let blocks = ByteStream(try opener.open("\(folder.path)/a.zip/\(name)"))
        while try blocks.next() != nil {}
        return nil
      } catch {
        return error.reason
      }
    }
    let refusal = "it unpacks to more than 5000 times its size"
    #expect(faults == [nil, nil, refusal, refusal])
  }

  @Test func aRepetitiveLogIsNotRefused() throws {
    // Each part has a ratio of about 2000.
    try make(#"write("a.xz", lzma.compress(bytes(range(256)) + b"x" * (1 << 20), preset=0) * 80)"#)
    #expect(try FileContents.decompressed(folder.path + "/a.xz").count > 80 << 20)
  }

  @Test func aLargeFileThatIsPassedOverIsNoExpansion() throws {
    try make(#"write("a.zip", zipped({"core": b"\1" * (200 << 20), "pg1.log": log * 100}))"#)
    #expect(read().lines.count == Self.lines.count * 100)
    #expect(read().notes.map(\.isLoss) == [false])
  }
}
