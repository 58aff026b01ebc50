import Foundation

/// Runs a program from the `PATH` to its end, with standard error joined to its output.
@discardableResult
public func runTool(_ words: [String], input: String = "") throws -> (status: Int32, output: String) {
  let scratch = try ScratchDirectory()
  let output = try scratch.write("", to: "output")
  let process = Process()
  process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
  // `Process` waits until a descriptor that it gives the child is closed, and a daemon such as tmux would keep it.
  let closing = #"for f in /proc/$$/fd/*; do f=${f##*/}; ((f > 2)) && exec {f}>&-; done; exec env "$@""#
  process.arguments = ["bash", "-c", closing, "bash"] + words
  process.currentDirectoryURL = Repository.root
  process.standardInput = FileHandle(forReadingAtPath: try scratch.write(input, to: "input"))
  process.standardOutput = FileHandle(forWritingAtPath: output)
  process.standardError = process.standardOutput
  try process.run()
  process.waitUntilExit()
  return (
    process.terminationStatus, String(decoding: try Data(contentsOf: URL(fileURLWithPath: output)), as: UTF8.self)
  )
}
