import Foundation
import PackagePlugin

/// Turns a module's scripts and style sheets into strings: `run-probe.sh` becomes `EmbeddedFiles.run_probe_sh`.
///
/// SwiftPM's `embedInCode` writes an array of numbers, which is slow to compile.
@main
struct EmbedFilesPlugin: BuildToolPlugin {
  private static let extensions: Set<String> = ["sh", "py", "css", "js"]

  /// Its arguments are the output, and then the name and the path of each file.
  private static let script: String = ######"""
    output=$1
    shift
    {
      echo 'enum EmbeddedFiles {'
      while [ $# -gt 0 ]; do
        printf 'static let %s = #####"""\n' "$1"
        cat "$2" || exit
        printf '\n"""#####\n'
        shift 2
      done
      echo '}'
    } > "$output"
    """######

  func createBuildCommands(context: PluginContext, target: any Target) async throws -> [Command] {
    let all = target.sourceModule?.sourceFiles.map(\.url) ?? []
    let files = all.filter { Self.extensions.contains($0.pathExtension) }.sorted { $0.path < $1.path }
    let output = context.pluginWorkDirectoryURL.appending(path: "EmbeddedFiles.swift")
    return [
      .buildCommand(
        displayName: "Embedding the files of \(target.name)",
        executable: URL(filePath: "/bin/sh"),
        arguments: ["-c", Self.script, "sh", output.path] + files.flatMap { [name(of: $0), $0.path] },
        inputFiles: files,
        outputFiles: [output]
      )
    ]
  }

  private func name(of file: URL) -> String {
    String(file.lastPathComponent.map { $0.isLetter || $0.isNumber ? $0 : "_" })
  }
}
