// swift-tools-version: 6.2
import PackageDescription

// MARK: - Settings shared by every Swift target

let settings: [SwiftSetting] = [
  .swiftLanguageMode(.v6),
  .enableUpcomingFeature("ExistentialAny"),
  .enableUpcomingFeature("InternalImportsByDefault"),
  .enableUpcomingFeature("MemberImportVisibility"),
]

let subprocess: [Target.Dependency] = [
  .product(name: "Subprocess", package: "swift-subprocess"), .product(name: "SystemPackage", package: "swift-system"),
]

let nio: [Target.Dependency] = ["NIOCore", "NIOHTTP1", "NIOPosix"].map { .product(name: $0, package: "swift-nio") }

func module(_ name: String, on dependencies: [Target.Dependency] = [], embedding files: [String] = []) -> Target {
  .target(name: name, dependencies: dependencies, resources: files.map { .embedInCode($0) }, swiftSettings: settings)
}

func library(_ name: String, pkgConfig: String, package: String) -> Target {
  .systemLibrary(name: name, path: "Sources/CLibraries/\(name)", pkgConfig: pkgConfig, providers: [.apt([package])])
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
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.0"),
    .package(url: "https://github.com/apple/swift-nio", from: "2.90.0"),
    .package(url: "https://github.com/apple/swift-algorithms", from: "1.2.0"),
    .package(url: "https://github.com/apple/swift-system", from: "1.8.0"),
    .package(url: "https://github.com/swiftlang/swift-subprocess", from: "1.0.2", traits: []),
  ],
  targets: [
    // MARK: C: libraries of the system, and code that runs for every byte
    library("CPCRE2", pkgConfig: "libpcre2-8", package: "libpcre2-dev"),
    library("CYAML", pkgConfig: "yaml-0.1", package: "libyaml-dev"),
    library("CZlib", pkgConfig: "zlib", package: "zlib1g-dev"),
    library("CZstd", pkgConfig: "libzstd", package: "libzstd-dev"),
    library("CSodium", pkgConfig: "libsodium", package: "libsodium-dev"),
    // Optimising it takes seconds, and saves the tests on long logs minutes.
    .target(name: "CByteScan", cSettings: [.unsafeFlags(["-O2"], .when(configuration: .debug))]),
    // The headers of libpq and libarchive are needed here, the libraries only when they are loaded: see
    // docs/development/decisions.md.
    .target(name: "CLoading", linkerSettings: [.linkedLibrary("dl", .when(platforms: [.linux]))]),

    // MARK: The operating system
    module("Platform", on: ["CLoading"] + subprocess),
    module("Hashing", on: ["CSodium"]),

    // MARK: From bytes to report, in the direction that data flows
    // SwiftPM compiles what a plugin's tool needs two more times, so these two are apart from Model and Reading.
    module("Vocabulary"),
    module("Parsers", on: ["Vocabulary", "CByteScan", "CPCRE2", "CYAML"]),
    module("Secrets"),
    module("JSON"),
    module(
      "Model",
      on: ["Vocabulary", "JSON", "CByteScan", .product(name: "Algorithms", package: "swift-algorithms")]
    ),
    module("Reading", on: ["Platform", "Model", "Parsers", "CZlib", "CZstd"]),
    module("Configuration", on: ["Model", "Parsers", "Secrets"]),
    .target(
      name: "BundledParsers",
      dependencies: ["CByteScan"],
      swiftSettings: settings,
      plugins: ["BundleParsersPlugin"]
    ),
    module("Clocks", on: ["Platform", "Model"]),
    module("State", on: ["Model"]),
    module("Timeline", on: ["Clocks", "Secrets", "State"]),
    module("Diagnosis", on: ["Timeline"]),
    module("Remediation", on: ["Diagnosis"]),
    module(
      "Reporting",
      on: ["Hashing", "Configuration", "Remediation"],
      embedding: ["HTML/Assets/report.css", "HTML/Assets/report.js"]
    ),
    module("Analyzer", on: ["Reading", "BundledParsers", "Configuration", "Remediation"]),

    // MARK: While it happens, and from elsewhere
    module("WebClient", on: ["Platform"]),
    module(
      "Hosts",
      on: ["Reading", "Secrets", "WebClient"],
      embedding: ["privileges.sh", "collect.sh", "secrets.sh"]
    ),
    module("Containers", on: ["Bundles", "Hosts"]),
    module(
      "Inside",
      on: ["Containers"],
      embedding: ["survey.sh", "ask.sh", "run-probe.sh", "probe.py", "member.py", "follow_up.py", "wire.py"].map {
        "Scripts/" + $0
      }
    ),
    module("Live", on: ["Analyzer", "Reporting", "Hosts"] + nio),
    module("Stores", on: ["Hashing", "Analyzer", "WebClient"]),
    module("Servers", on: ["Reporting", "WebClient"]),

    // MARK: Products and tools
    module("FailscopeKit", on: ["Analyzer", "Reporting"]),
    module("Bundles", on: ["FailscopeKit"]),
    module("MCP", on: ["FailscopeKit"]),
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
        "Live", "Inside", "MCP", "Stores", "Servers",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
      ],
      swiftSettings: settings
    ),
    .executableTarget(name: "ParserCompiler", dependencies: ["Parsers", "CZstd"], swiftSettings: settings),
    .plugin(
      name: "BundleParsersPlugin",
      capability: .buildTool(),
      dependencies: ["ParserCompiler"],
      path: "Sources/BundleParsersPlugin"
    ),

    // MARK: Tests
    tests(of: "Analyzer"),
    tests(of: "Bundles"),
    tests(of: "CByteScan"),
    tests(of: "Clocks"),
    tests(of: "Configuration"),
    tests(of: "Diagnosis", with: ["Analyzer", "Reporting"], exclude: ["Scenarios"]),
    tests(of: "FailscopeKit", with: ["Headlines", "failscope"]),
    tests(of: "JSON", with: ["Model"]),
    tests(of: "Hashing"),
    tests(of: "Hosts"),
    tests(of: "Inside", exclude: ["Replies"]),
    tests(of: "Live", exclude: ["Golden"]),
    tests(of: "Model"),
    tests(of: "Parsers", with: ["Analyzer"]),
    tests(of: "Platform"),
    tests(of: "Reading"),
    tests(of: "Remediation", with: ["Analyzer"]),
    tests(of: "Reporting", with: ["Analyzer"], exclude: ["Golden"]),
    tests(of: "Servers", with: ["failscope"], exclude: ["Probing/Clusters"]),
    tests(of: "Stores", with: ["failscope"], exclude: ["Servers"]),
    tests(of: "Timeline"),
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
  package.dependencies.append(.package(url: "https://github.com/ordo-one/benchmark", from: "1.38.0", traits: []))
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
