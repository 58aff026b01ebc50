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

func library(_ name: String, pkgConfig: String, package: String) -> Target {
  .systemLibrary(name: name, path: "Sources/CLibraries/\(name)", pkgConfig: pkgConfig, providers: [.apt([package])])
}

func tests(of module: String, with others: [Target.Dependency] = [], exclude: [String] = []) -> Target {
  .testTarget(
    name: module + "Tests",
    dependencies: [.target(name: module), "TestSupport"] + others,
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
    .target(name: "CByteScan"),
    // The headers of libpq and libarchive are needed here, the libraries only when they are loaded: see
    // docs/development/decisions.md.
    .target(name: "CLoading", linkerSettings: [.linkedLibrary("dl", .when(platforms: [.linux]))]),

    // MARK: The operating system
    .target(name: "Platform", dependencies: ["CLoading"] + subprocess, swiftSettings: settings),
    .target(name: "Hashing", dependencies: ["CSodium"], swiftSettings: settings),

    // MARK: From bytes to report, in the direction that data flows
    // SwiftPM compiles what a plugin's tool needs two more times, so these two are apart from Model and Reading.
    .target(name: "Vocabulary", swiftSettings: settings),
    .target(name: "Parsers", dependencies: ["Vocabulary", "CByteScan", "CPCRE2", "CYAML"], swiftSettings: settings),
    .target(name: "Secrets", swiftSettings: settings),
    .target(name: "JSON", swiftSettings: settings),
    .target(
      name: "Model",
      dependencies: [
        .product(name: "Algorithms", package: "swift-algorithms"), "Vocabulary", "JSON", "CByteScan",
      ],
      swiftSettings: settings
    ),
    .target(
      name: "Reading",
      dependencies: [
        .product(name: "Algorithms", package: "swift-algorithms"), "Platform", "Model", "Parsers", "CByteScan",
        "CLoading", "CZlib", "CZstd",
      ],
      swiftSettings: settings
    ),
    .target(
      name: "Configuration",
      dependencies: [.product(name: "Algorithms", package: "swift-algorithms"), "Model", "Parsers", "Secrets"],
      swiftSettings: settings
    ),
    .target(
      name: "BundledParsers",
      dependencies: ["CByteScan"],
      swiftSettings: settings,
      plugins: ["BundleParsersPlugin"]
    ),
    .target(
      name: "Clocks",
      dependencies: [.product(name: "Algorithms", package: "swift-algorithms"), "Platform", "Model"],
      swiftSettings: settings
    ),
    .target(name: "State", dependencies: ["Model"], swiftSettings: settings),
    .target(
      name: "Timeline",
      dependencies: [.product(name: "Algorithms", package: "swift-algorithms"), "Clocks", "Model", "Secrets", "State"],
      swiftSettings: settings
    ),
    .target(
      name: "Diagnosis",
      dependencies: [.product(name: "Algorithms", package: "swift-algorithms"), "Timeline", "Model"],
      swiftSettings: settings
    ),
    .target(
      name: "Remediation",
      dependencies: [.product(name: "Algorithms", package: "swift-algorithms"), "Model", "Diagnosis"],
      swiftSettings: settings
    ),
    .target(
      name: "Reporting",
      dependencies: [
        .product(name: "Algorithms", package: "swift-algorithms"), "Hashing", "Platform", "Model", "Configuration",
        "Diagnosis", "Remediation", "Secrets",
      ],
      resources: [.embedInCode("HTML/Assets/report.css"), .embedInCode("HTML/Assets/report.js")],
      swiftSettings: settings
    ),
    .target(
      name: "Analyzer",
      dependencies: [
        "CByteScan", "Model", "Reading", "BundledParsers", "Configuration", "Diagnosis", "Remediation", "Platform",
        .product(name: "Algorithms", package: "swift-algorithms"),
      ],
      swiftSettings: settings
    ),

    // MARK: While it happens, and from elsewhere
    .target(name: "WebClient", dependencies: ["Platform"] + subprocess, swiftSettings: settings),
    .target(
      name: "Hosts",
      dependencies: [
        .product(name: "Algorithms", package: "swift-algorithms"), "CByteScan", "Platform", "Model", "Reading",
        "Secrets", "WebClient",
      ],
      resources: [.embedInCode("collect.sh"), .embedInCode("secrets.sh")],
      swiftSettings: settings
    ),
    .target(
      name: "Containers",
      dependencies: ["Platform", "Model", "Configuration", "Bundles", "Hosts"],
      swiftSettings: settings
    ),
    .target(
      name: "Live",
      dependencies: [
        .product(name: "NIOCore", package: "swift-nio"), .product(name: "NIOHTTP1", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"), "Platform", "Model", "Reading", "Diagnosis", "Analyzer",
        "Reporting", "WebClient", "Hosts",
      ] + subprocess,
      swiftSettings: settings
    ),
    .target(
      name: "Stores",
      dependencies: [
        .product(name: "Algorithms", package: "swift-algorithms"), "Hashing",
        "Platform", "Model", "Parsers", "Reading", "Analyzer", "WebClient",
      ] + subprocess,
      swiftSettings: settings
    ),
    .target(
      name: "Servers",
      dependencies: ["Platform", "Model", "Remediation", "Reporting", "CLoading", "WebClient"],
      swiftSettings: settings
    ),

    // MARK: Products and tools
    .target(
      name: "FailscopeKit",
      dependencies: ["Analyzer", "Model", "Platform", "Reporting"],
      swiftSettings: settings
    ),
    .target(
      name: "Bundles",
      dependencies: [
        "Analyzer", "BundledParsers", "FailscopeKit", "Hashing", "Model", "Platform", "Reading", "Reporting",
      ],
      swiftSettings: settings
    ),
    .target(
      name: "MCP",
      dependencies: ["Analyzer", "FailscopeKit", "Model", "Platform", "Reading", "Reporting"],
      swiftSettings: settings
    ),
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
        "FailscopeKit", "Hashing", "Platform", "Model", "Reading",
        "BundledParsers", "Configuration", "Diagnosis", "Remediation", "Reporting", "Analyzer", "Hosts", "Live",
        "Bundles", "Containers", "MCP", "Stores", "Servers",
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
    tests(of: "Diagnosis", with: ["Reporting"], exclude: ["Scenarios"]),
    tests(of: "FailscopeKit", with: ["Headlines", "failscope"]),
    tests(of: "JSON"),
    tests(of: "Hashing"),
    tests(of: "Hosts"),
    tests(of: "Live", exclude: ["Golden"]),
    tests(of: "Model"),
    tests(of: "Parsers"),
    tests(of: "Platform"),
    tests(of: "Reading"),
    tests(of: "Remediation"),
    tests(of: "Reporting", exclude: ["Golden"]),
    tests(of: "Servers", with: ["failscope"], exclude: ["Probing/Clusters"]),
    tests(of: "Stores", with: ["failscope"], exclude: ["Servers"]),
    tests(of: "Timeline"),
    tests(of: "Vocabulary"),
    .testTarget(
      name: "CommandLineTests",
      dependencies: ["failscope", "TestSupport"],
      exclude: ["Followed", "Golden"],
      swiftSettings: settings
    ),
    .target(
      name: "TestSupport",
      dependencies: ["Analyzer", "Model"],
      path: "Tests/TestSupport",
      swiftSettings: settings
    ),
  ]
)

// MARK: - Benchmarks of the stages, for those who ask for them (`make stages`): nobody else has to fetch their package

if Context.environment["FAILSCOPE_BENCHMARKS"] != nil {
  package.dependencies.append(.package(url: "https://github.com/ordo-one/benchmark", from: "1.38.0", traits: []))
  package.targets.append(
    .executableTarget(
      name: "Stages",
      dependencies: [
        "Model", "Reading", "Diagnosis", "Analyzer",
        .product(name: "Benchmark", package: "benchmark"),
      ],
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
      dependencies: ["BundledParsers", "CByteScan", "CFuzzer", "Model", "Platform", "Reading"],
      path: "Tests/Fuzzing/FuzzReading",
      swiftSettings: settings
    ),
  ]
}
