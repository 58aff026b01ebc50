// swift-tools-version: 6.2
import PackageDescription

// MARK: - Settings shared by every Swift target

let settings: [SwiftSetting] = [
  .swiftLanguageMode(.v6),
  .enableUpcomingFeature("ExistentialAny"),
  .enableUpcomingFeature("InternalImportsByDefault"),
  .enableUpcomingFeature("MemberImportVisibility"),
]

/// For modules that do not run for each line or event, so that the program stays within its size limit.
let compactSettings: [SwiftSetting] = settings + [.unsafeFlags(["-Osize"], .when(configuration: .release))]

/// For modules that are optimised in the build of the tests, too, which saves those far more time than it takes.
///
/// The frontend's flag overrides `-Onone`.
let hotSettings: [SwiftSetting] = settings + [.unsafeFlags(["-Xfrontend", "-O"], .when(configuration: .release))]

let subprocess: [Target.Dependency] = [
  .product(name: "Subprocess", package: "swift-subprocess"), .product(name: "SystemPackage", package: "swift-system"),
]

// SwiftPM warns of a package that no target names, so these lists include the indirect dependencies.
let nio: [Target.Dependency] =
  ["NIOCore", "NIOHTTP1", "NIOPosix"].map { .product(name: $0, package: "swift-nio") }
  + [.product(name: "Atomics", package: "swift-atomics"), .product(name: "DequeModule", package: "swift-collections")]

let algorithms: [Target.Dependency] = [
  .product(name: "Algorithms", package: "swift-algorithms"), .product(name: "RealModule", package: "swift-numerics"),
]

/// `path` is below `Sources`, and ends in the module's name.
func module(
  _ path: String,
  on dependencies: [Target.Dependency] = [],
  embedsFiles: Bool = false,
  settings: [SwiftSetting] = settings
) -> Target {
  .target(
    name: String(path.split(separator: "/").last ?? ""),
    dependencies: dependencies,
    path: "Sources/\(path)",
    swiftSettings: settings,
    plugins: embedsFiles ? ["EmbedFilesPlugin"] : []
  )
}

func library(_ name: String, pkgConfig: String, package: String) -> Target {
  .systemLibrary(
    name: name,
    path: "Sources/Support/CLibraries/\(name)",
    pkgConfig: pkgConfig,
    providers: [.apt([package])]
  )
}

func tests(of module: String, with others: [Target.Dependency] = [], exclude: [String] = []) -> Target {
  .testTarget(
    name: module + "Tests",
    dependencies: [.byName(name: module), "TestSupport"] + others,
    exclude: exclude,
    swiftSettings: settings
  )
}

// MARK: - Manifest

let package = Package(
  name: "failscope",
  products: [
    .executable(name: "failscope", targets: ["failscope"]),
    .library(name: "FailscopeKit", targets: ["FailscopeKit"]),
  ],
  dependencies: [
    .package(url: "https://github.com/apple/swift-argument-parser", .upToNextMinor(from: "1.8.2")),
    .package(url: "https://github.com/apple/swift-nio", .upToNextMinor(from: "2.101.2")),
    .package(url: "https://github.com/apple/swift-algorithms", .upToNextMinor(from: "1.2.1")),
    .package(url: "https://github.com/apple/swift-system", .upToNextMinor(from: "1.8.1")),
    .package(url: "https://github.com/swiftlang/swift-subprocess", .upToNextMinor(from: "1.0.2"), traits: []),
    // Those need these, which could otherwise move to any newer version.
    .package(url: "https://github.com/apple/swift-atomics", .upToNextMinor(from: "1.3.0")),
    .package(url: "https://github.com/apple/swift-collections", .upToNextMinor(from: "1.6.0")),
    .package(url: "https://github.com/apple/swift-numerics", .upToNextMinor(from: "1.1.1")),
  ],
  targets: [
    // MARK: Support: libraries of the system, and code that runs for every byte
    library("CPCRE2", pkgConfig: "libpcre2-8", package: "libpcre2-dev"),
    library("CYAML", pkgConfig: "yaml-0.1", package: "libyaml-dev"),
    library("CZlib", pkgConfig: "zlib", package: "zlib1g-dev"),
    library("CZstd", pkgConfig: "libzstd", package: "libzstd-dev"),
    library("CSodium", pkgConfig: "libsodium", package: "libsodium-dev"),
    module("Support/LineLoop", settings: hotSettings),
    // The headers of libpq and libarchive are needed here, the libraries only when they are loaded: see
    // docs/development/decisions.md.
    .target(
      name: "CLoading",
      path: "Sources/Support/CLoading",
      linkerSettings: [.linkedLibrary("dl", .when(platforms: [.linux]))]
    ),
    module("Support/Platform", on: ["CLoading"] + subprocess),
    module("Support/Hashing", on: ["CSodium"]),
    module("Support/Secrets", settings: hotSettings),
    module("Support/JSON", settings: hotSettings),
    module("Support/WebClient", on: ["Platform"], settings: compactSettings),

    // MARK: Input: from bytes to events
    // SwiftPM compiles what a plugin's tool needs two more times, so these two are apart from Model and Reading.
    module("Input/Vocabulary"),
    module("Input/Parsers", on: ["Vocabulary", "LineLoop", "CPCRE2", "CYAML"]),
    module("Model", on: ["Vocabulary", "JSON", "LineLoop"] + algorithms, settings: hotSettings),
    module("Input/Reading", on: ["Platform", "Model", "Parsers", "CZlib", "CZstd"], settings: hotSettings),
    module("Input/Configuration", on: ["Model", "Parsers", "Secrets"], settings: compactSettings),
    .target(
      name: "BundledParsers",
      path: "Sources/Input/BundledParsers",
      swiftSettings: settings,
      plugins: ["BundleParsersPlugin"]
    ),

    // MARK: Analysis: from events to a report
    module("Analysis/Clocks", on: ["Platform", "Model"], settings: hotSettings),
    module("Analysis/State", on: ["Model"]),
    module("Analysis/Timeline", on: ["Clocks", "Secrets", "State"]),
    module("Analysis/Diagnosis", on: ["Timeline"]),
    module("Analysis/ClusterFacts", on: ["State"], settings: compactSettings),
    module("Analysis/Remediation", on: ["Diagnosis", "ClusterFacts"], settings: compactSettings),
    module("Analysis/Analyzer", on: ["Reading", "BundledParsers", "Configuration", "Remediation"]),

    // MARK: Remote: logs and answers from other machines
    module("Remote/HostAccess", on: ["Reading", "Secrets", "WebClient"], embedsFiles: true, settings: compactSettings),
    module("Remote/DockerAccess", on: ["Configuration", "HostAccess"], settings: compactSettings),
    module("Remote/LogStores", on: ["Hashing", "Analyzer", "WebClient"]),
    module("Remote/Postgres", on: ["Platform"], settings: compactSettings),
    module(
      "Remote/Probing",
      on: ["ClusterFacts", "DockerAccess", "Postgres"],
      embedsFiles: true,
      settings: compactSettings
    ),

    // MARK: Output: for people, scripts and agents
    module(
      "Output/Reporting",
      on: ["Hashing", "Configuration", "Remediation"],
      embedsFiles: true,
      settings: compactSettings
    ),
    module("Output/Live", on: ["Analyzer", "Reporting", "HostAccess"] + nio),
    module("Output/Monitor", on: ["Reporting", "Postgres"], settings: compactSettings),
    module("Output/Bundles", on: ["FailscopeKit"]),
    module("Output/MCP", on: ["FailscopeKit"], settings: compactSettings),

    // MARK: Products and tools
    module("FailscopeKit", on: ["Analyzer", "Reporting"]),
    .executableTarget(
      name: "Headlines",
      dependencies: ["FailscopeKit"],
      path: "Examples/Headlines",
      packageAccess: false,
      swiftSettings: settings
    ),
    .executableTarget(
      name: "failscope",
      dependencies: [
        "Bundles", "Live", "LogStores", "MCP", "Monitor", "Probing",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
      ],
      swiftSettings: compactSettings
    ),
    .executableTarget(
      name: "ParserCompiler",
      dependencies: ["Parsers", "CZstd"],
      path: "Sources/Input/ParserCompiler",
      swiftSettings: settings
    ),
    .plugin(
      name: "BundleParsersPlugin",
      capability: .buildTool(),
      dependencies: ["ParserCompiler"],
      path: "Sources/Input/BundleParsersPlugin"
    ),
    .plugin(name: "EmbedFilesPlugin", capability: .buildTool(), path: "Sources/Support/EmbedFilesPlugin"),

    // MARK: Tests
    tests(of: "Analyzer"),
    tests(of: "Bundles"),
    tests(of: "LineLoop"),
    tests(of: "Clocks"),
    tests(of: "Configuration"),
    tests(of: "Diagnosis", with: ["Analyzer", "Reporting"], exclude: ["Drivers", "Scenarios"]),
    tests(of: "FailscopeKit", with: ["Headlines", "failscope"]),
    tests(of: "JSON", with: ["Model"]),
    tests(of: "Hashing"),
    tests(of: "HostAccess"),
    tests(of: "Live", exclude: ["Golden"]),
    tests(of: "Model"),
    tests(of: "Parsers", with: ["Analyzer"]),
    tests(of: "Platform"),
    tests(of: "Reading", with: ["Analyzer"]),
    tests(of: "Remediation", with: ["Analyzer"]),
    tests(of: "Reporting", with: ["Analyzer"], exclude: ["Golden"]),
    tests(of: "Monitor", with: ["failscope"]),
    tests(of: "Postgres"),
    tests(of: "Probing", with: ["Reporting", "failscope"], exclude: ["Inside/Replies", "Outside/Clusters"]),
    tests(of: "LogStores", with: ["failscope"], exclude: ["Servers"]),
    tests(of: "Timeline", with: ["Analyzer"]),
    tests(of: "Vocabulary"),
    .testTarget(
      name: "CommandLineTests",
      dependencies: ["failscope", "Configuration", "Reading", "TestSupport"],
      exclude: ["Followed", "Golden"],
      swiftSettings: settings
    ),
    .target(name: "TestSupport", path: "Tests/TestSupport", swiftSettings: settings),
  ]
)

// MARK: - Benchmarks of the stages, for those who ask for them (`make stages`): nobody else has to fetch their package

if Context.environment["FAILSCOPE_BENCHMARKS"] != nil {
  package.dependencies.append(
    .package(url: "https://github.com/ordo-one/benchmark", .upToNextMinor(from: "1.38.1"), traits: [])
  )
  package.targets.append(
    .executableTarget(
      name: "Stages",
      dependencies: ["Analyzer", .product(name: "Benchmark", package: "benchmark")],
      path: "Benchmarks/Stages",
      swiftSettings: settings,
      plugins: [.plugin(name: "BenchmarkPlugin", package: "benchmark")]
    )
  )
}

// MARK: - The fuzzer (`make fuzz`), which links only with libFuzzer

if Context.environment["FAILSCOPE_FUZZING"] != nil {
  package.targets += [
    .systemLibrary(name: "CFuzzer", path: "Tests/Fuzzing/CFuzzer"),
    .executableTarget(
      name: "FuzzReading",
      dependencies: ["BundledParsers", "CFuzzer", "Reading"],
      path: "Tests/Fuzzing/FuzzReading",
      swiftSettings: settings
    ),
  ]
}

// MARK: - Every target declares all that it reaches

/// The dependencies of `target`, and those of the modules among them.
func reach(of target: Target, among targets: [Target]) -> [Target.Dependency] {
  var (found, waiting, seen) = ([Target.Dependency](), target.dependencies[...], Set<String>())
  while let dependency = waiting.popFirst() {
    guard seen.insert("\(dependency)").inserted else { continue }
    found.append(dependency)
    guard case .byNameItem(let name, _) = dependency else { continue }
    waiting += targets.first { $0.name == name && $0.type == .regular }?.dependencies ?? []
  }
  return found
}

// SwiftPM watches only declared modules, so a type that grows in another one would leave stale objects behind.
for target in package.targets { target.dependencies = reach(of: target, among: package.targets) }
