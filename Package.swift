// swift-tools-version: 6.2
import Foundation
import PackageDescription

/// Zvonok: six services that speak through a broker, the modules they share, and their tests.
///
/// `ZVONOK_TEST` names modules, separated by commas (`Postgres,Ledger`): then only their tests are part of
/// the package, so that one module can be tested without building the tests of all the others.
let chosenTests = Context.environment["ZVONOK_TEST"].map { Set($0.split(separator: ",").map(String.init)) }

/// With `ZVONOK_ONLY_SERVICES` the package is the six services alone. `swift build` takes one product at most, and this way one call
/// builds all six without the tools and the tests' support.
let isOnlyServices: Bool = Context.environment["ZVONOK_ONLY_SERVICES"] != nil

/// What every statement, page and message goes through. `deploy/swift` has these modules optimised in a debug build too:
/// their loops over bytes and rows are many times slower otherwise.
let optimised: Set<String> =
    Context.environment["ZVONOK_OPTIMISE_SHARED"] == nil ? [] : ["Kernel", "Executors", "Postgres", "Messaging", "Web"]

/// The READMEs in a target's folders, which are neither sources nor resources.
func readmes(below folder: String) -> [String] {
    let paths = FileManager.default.subpaths(atPath: "\(Context.packageDirectory)/\(folder)") ?? []
    return paths.filter { $0.hasSuffix("README.md") }.sorted()
}

extension Target.Dependency {
    static let hummingbird: Self = .product(name: "Hummingbird", package: "hummingbird")
    static let configuration: Self = .product(name: "Configuration", package: "swift-configuration")
    static let lifecycle: Self = .product(name: "ServiceLifecycle", package: "swift-service-lifecycle")
    static let unixSignals: Self = .product(name: "UnixSignals", package: "swift-service-lifecycle")
    static let logging: Self = .product(name: "Logging", package: "swift-log")
    static let metrics: Self = .product(name: "Metrics", package: "swift-metrics")
    static let coreMetrics: Self = .product(name: "CoreMetrics", package: "swift-metrics")
    static let tracing: Self = .product(name: "Tracing", package: "swift-distributed-tracing")
    static let argumentParser: Self = .product(name: "ArgumentParser", package: "swift-argument-parser")
    static let deque: Self = .product(name: "DequeModule", package: "swift-collections")
    static let crypto: Self = .product(name: "Crypto", package: "swift-crypto")
    static let rsa: Self = .product(name: "CryptoExtras", package: "swift-crypto")
    static let jwt: Self = .product(name: "JWTKit", package: "jwt-kit")
    static let httpTypes: Self = .product(name: "HTTPTypes", package: "swift-http-types")
    static let systemPackage: Self = .product(name: "SystemPackage", package: "swift-system")
}

extension [SwiftSetting] {
    /// The compiler's strict checks, for every target of ours; a warning is an error.
    static var strict: [SwiftSetting] {
        [
            .swiftLanguageMode(.v6),
            .enableUpcomingFeature("ExistentialAny"),
            .enableUpcomingFeature("MemberImportVisibility"),
            .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
            .treatAllWarnings(as: .error),
        ]
    }
}

extension Target {
    /// A module that services share.
    static func shared(
        _ name: String, _ dependencies: [Dependency] = [], resources: [Resource] = [], beside: [String] = ["README.md"],
        linking: [LinkerSetting] = []
    ) -> Target {
        .target(
            name: name, dependencies: dependencies, path: "Shared/\(name)", exclude: beside,
            resources: resources,
            swiftSettings: .strict + (optimised.contains(name) ? [.unsafeFlags(["-O"], .when(configuration: .debug))] : []),
            linkerSettings: linking)
    }

    /// A service is one executable; what it has in common with the others comes from `Shared`.
    ///
    /// `functions` are its SQL functions, each in the folder of the capability it serves.
    /// `apart` are the folders whose Swift files other targets compile; their SQL functions stay in the service's bundle.
    static func service(
        _ name: String, _ extra: [Dependency] = [], functions: [String] = [], apart: [String] = []
    ) -> Target {
        .executableTarget(
            name: name,
            dependencies: [
                "Kernel", "Events", "Postgres", "RabbitMQ", "Messaging", "Directory", "Web", "Service",
                .hummingbird, .httpTypes, .configuration, .lifecycle, .logging, .metrics, .argumentParser,
            ] + extra,
            path: "Services/\(name)", exclude: readmes(below: "Services/\(name)") + ["schema.sql"] + apart,
            resources: [.copy("Views"), .copy("Migrations")] + functions.map { .copy("\($0).sql") }, swiftSettings: .strict)
    }

    /// One folder of Journal as a module over its core.
    static func overJournalCore(_ folder: String, _ extra: [Dependency], beside: [String] = []) -> Target {
        .target(
            name: "Journal\(URL(filePath: folder).lastPathComponent)",
            dependencies: ["JournalCore", "Kernel", "Events", "Postgres", "Directory", "Web"] + extra,
            path: "Services/Journal/\(folder)", exclude: beside + readmes(below: "Services/Journal/\(folder)"), swiftSettings: .strict)
    }

    /// The tests of one module, in the folder of its name.
    static func tests(
        of name: String, _ dependencies: [Dependency] = [], resources: [Resource] = [], beside: [String] = []
    ) -> Target {
        .testTarget(
            name: "\(name)Tests", dependencies: [.init(stringLiteral: name), "Support"] + dependencies,
            path: "Tests/\(name)", exclude: beside, resources: resources, swiftSettings: .strict)
    }
}

let services = ["Identity", "Ledger", "Canteen", "Access", "Journal", "Notifier"]
let serviceParts: [Target.Dependency] = [
    "Kernel", "Events", "Postgres", "RabbitMQ", "Messaging", "Directory", "Web", "Service", .hummingbird, .httpTypes,
]

let systemLibraries: [Target] = [
    // What the system knows about many sockets at once; Foundation does not bring it along.
    .systemLibrary(name: "CEpoll", path: "Shared/CEpoll"),
    .systemLibrary(name: "CLibPQ", path: "Shared/CLibPQ", pkgConfig: "libpq", providers: [.apt(["libpq-dev"])]),
    .systemLibrary(
        name: "CRabbitMQ", path: "Shared/CRabbitMQ", pkgConfig: "librabbitmq", providers: [.apt(["librabbitmq-dev"])]),
    .systemLibrary(name: "CArgon2", path: "Shared/CArgon2", pkgConfig: "libargon2", providers: [.apt(["libargon2-dev"])]),
    .systemLibrary(
        name: "CQREncode", path: "Shared/CQREncode", pkgConfig: "libqrencode", providers: [.apt(["libqrencode-dev"])]),
    .systemLibrary(
        name: "CGettextPO", path: "Shared/CGettextPO", providers: [.apt(["libgettextpo-dev"])]),
    .systemLibrary(
        name: "CCurl", path: "Shared/CCurl", pkgConfig: "libcurl", providers: [.apt(["libcurl4-openssl-dev"])]),
    .systemLibrary(name: "CPango", path: "Shared/CPango", pkgConfig: "pangocairo", providers: [.apt(["libpango1.0-dev"])]),
    .systemLibrary(name: "CGMime", path: "Shared/CGMime", pkgConfig: "gmime-3.0", providers: [.apt(["libgmime-3.0-dev"])]),
    .systemLibrary(name: "CZip", path: "Shared/CZip", pkgConfig: "libzip", providers: [.apt(["libzip-dev"])]),
    .systemLibrary(name: "CExpat", path: "Shared/CExpat", pkgConfig: "expat", providers: [.apt(["libexpat1-dev"])]),
    .systemLibrary(
        name: "CXLSXWriter", path: "Shared/CXLSXWriter", pkgConfig: "xlsxwriter", providers: [.apt(["libxlsxwriter-dev"])]),
]

/// simdjson speaks C++; a page of it makes it speak C.
let shims: [Target] = [
    .target(name: "CSimdJSON", path: "Shared/CSimdJSON", linkerSettings: [.linkedLibrary("simdjson")]),
    // OpenSSL's libcrypto: signatures in CMS, GOST among them, which swift-crypto does not have.
    .target(name: "COpenSSL", path: "Shared/COpenSSL", linkerSettings: [.linkedLibrary("crypto")]),
    // OpenSSL under librabbitmq: whose certificate the broker has to show.
    .target(name: "CBrokerTLS", path: "Shared/CBrokerTLS", linkerSettings: [.linkedLibrary("ssl"), .linkedLibrary("crypto")]),
]

let sharedModules: [Target] = [
    // Every program stands on Kernel, so all debug builds are linked by lld, which is several times quicker than gold.
    .shared("Kernel", [.crypto], beside: [], linking: [.unsafeFlags(["-use-ld=lld"], .when(configuration: .debug))]),
    .shared("Events", ["Kernel"], beside: ["README.md", "asyncapi.json"]),
    .shared("Executors", ["CEpoll", .deque]),
    .shared("Postgres", ["CLibPQ", "Executors", "Kernel", .logging, .metrics, .deque, .crypto]),
    .shared("RabbitMQ", ["CBrokerTLS", "CRabbitMQ", "Executors", "Kernel", .logging, .metrics, .crypto]),
    .shared(
        "Messaging",
        [
            "CSimdJSON", "Kernel", "Events", "Postgres", "RabbitMQ", .logging, .metrics, .lifecycle, .tracing,
            .product(name: "ServiceContextModule", package: "swift-service-context"),
            .product(name: "Instrumentation", package: "swift-distributed-tracing"),
        ],
        resources: [.copy("Migrations")]),
    .shared(
        "Directory", ["Kernel", "Events", "Postgres", "Messaging", .logging, .crypto],
        resources: [
            .copy("Migrations"), .copy("keep_roles.sql"), .copy("keep_stays.sql"), .copy("rebuild_stays.sql"), .copy("stay_with_grade.sql"),
            .copy("protective_act_named.sql"), .copy("is_reapplying_protection.sql"),
            .copy("record_protection.sql"), .copy("cancel_protection.sql"),
            .copy("amend_protection.sql"), .copy("record_copied_protection.sql"),
        ]),
    .shared(
        "Web",
        [
            "CGettextPO", "CQREncode", "Kernel", "Events", "Directory", "Postgres", .hummingbird, .httpTypes, .jwt, .crypto, .logging,
            .metrics, .tracing, .lifecycle,
        ],
        resources: [.copy("Views"), .copy("Assets"), .copy("Migrations")]),
    .shared(
        "Files", ["Kernel", "Postgres", "Directory", "Tables", "Web", .httpTypes], resources: [.copy("Migrations")]),
    .shared(
        "Service",
        [
            "Executors", "Kernel", "Events", "Postgres", "RabbitMQ", "Messaging", "Directory", "Web", .hummingbird, .configuration,
            .lifecycle, .unixSignals, .logging, .coreMetrics, .metrics, .tracing, .argumentParser, .systemPackage, .httpTypes,
            .product(name: "NIOCore", package: "swift-nio"),
        ]),
    .shared("Curl", ["CCurl", .httpTypes]),
    .shared("Mail", ["CCurl", "Executors", "Kernel", .logging, .crypto, .rsa]),
    .shared("Spreadsheet", ["CXLSXWriter", "Kernel"]),
    .shared("Paper", ["CPango", "Executors", "Kernel", "Spreadsheet", "Web"]),
    .shared("Tables", ["CExpat", "CZip", "Kernel"], resources: [.copy("xls.py")]),
    .shared(
        "Lists",
        ["Kernel", "Postgres", "Messaging", "Directory", "Web", "Service", "Spreadsheet", "Tables", .httpTypes, .logging, .argumentParser],
        resources: [.copy("Migrations")]),
]

/// The folders of Journal that need neither its portfolio, tests and courses nor supplementary education.
let journalCoreFolders = [
    "School", "Timetable", "Teaching", "Assessment", "Family", "Extracurricular/Clubs", "Overviews/SchoolToday", "Placement/NewYear",
    "Extracurricular/ExtendedDay", "ImportExport/Lists", "Overviews/Department",
]
let foldersOverJournalCore = ["Quizzes", "Extracurricular/Portfolio", "Extracurricular/Courses", "Extracurricular/Supplementary"]

/// What the executable `Journal` puts together. These modules have no resources: all are in the executable's bundle.
let journalModules: [Target] = [
    .target(
        name: "JournalCore",
        dependencies: [
            "Kernel", "Events", "Postgres", "Directory", "Web",
            "Files", "Lists", "Messaging", "Paper", "Service", "Spreadsheet", "Tables", .crypto, .httpTypes, .logging,
        ],
        path: "Services/Journal",
        exclude: foldersOverJournalCore + [
            "Overviews/MyClass", "Placement/GroupPages", "Placement/Moves", "ImportExport/Exchange", "Migrations", "Views",
            "HourlyRound.swift", "ImportCommands.swift", "JournalReports.swift", "JournalRoutes.swift", "JournalService.swift",
            "schema.sql",
            "JournalService+Export.swift", "JournalService+Givers.swift", "JournalStates.swift", "WhatIsKept.swift",
            "JournalService+Protections.swift", "record_protections.sql",
            "Family/Statistics/stamp_marks.sql",
            "Timetable/stamp_timetable.sql", "Teaching/Lessons/stamp_rolls.sql",
        ] + readmes(below: "Services/Journal"),
        swiftSettings: .strict),
    .overJournalCore("Extracurricular/Portfolio", ["Files"]),
    .overJournalCore("Quizzes", ["Files", "Lists", "Messaging", "Tables", .httpTypes]),
    .overJournalCore("Extracurricular/Courses", ["Messaging", "Service", .httpTypes, .logging]),
    .overJournalCore(
        "Extracurricular/Supplementary", ["CArgon2", "Messaging", "Service", .httpTypes, .logging],
        beside: ["Contracts/take_place_in_group.sql", "Organisations/keep_school_words.sql"]),
]
let journalParts = journalModules.map { Target.Dependency(stringLiteral: $0.name) }

let executables: [Target] = [
    .service(
        "Identity", ["CArgon2", "COpenSSL", "Curl", "Lists", "Paper", "Spreadsheet", "Tables", .jwt, .crypto],
        functions: [
            "Paperwork/AlphabeticalBook/enter_in_book", "Records/Audit/note_audit_people", "Commands/Restoring/record_protections",
        ]),
    .service(
        "Ledger", ["Curl", "Lists", "Paper", "Spreadsheet", "Tables", .crypto],
        functions: [
            "Bookkeeping/Books/account_line", "Bookkeeping/Books/check_account", "Bookkeeping/Books/check_entries",
            "Bookkeeping/Books/check_return", "Bookkeeping/Books/check_transfers", "Bookkeeping/Books/follow_school",
            "Bookkeeping/Books/leg", "Bookkeeping/Books/movement", "Bookkeeping/Books/organisation_line",
            "Bookkeeping/Books/refuse_change", "Payments/CardPayments/keep_card_payment_forward",
            "Payments/CardPayments/check_card_refund",
            "Payments/CardPayments/keep_card_refund_forward", "Purchases/Charging/charge_limit_left",
            "Purchases/Charging/charge_refusal", "Purchases/Charging/charge_spent", "Purchases/Charging/charge_spent_on",
            "Purchases/Charging/charge_counted", "Purchases/Charging/charge_still_counted",
            "Purchases/Charging/decide_charge", "Purchases/Charging/decide_charges", "Purchases/Charging/keep_charge_ended",
            "Purchases/Charging/post_charge", "Purchases/Charging/withdraw_charges", "Purchases/Charging/budget_parts",
            "Purchases/Charging/fill_paying_budget", "PupilAccounts/Categories/dated_rates", "PupilAccounts/Categories/terms_on",
            "Purchases/Charging/meal_line", "Purchases/Charging/note_meal_transfer", "Purchases/Charging/open_month",
            "CashOffice/Desk/keep_desk_day_closed", "CashOffice/Desk/note_desk_transfer", "PaidServices/keep_service_due_ended",
            "PaidServices/provides_service", "Purchases/Refunds/keep_request_ended", "PupilAccounts/Moves/note_crossing",
            "PupilAccounts/Limits/record_limit_protection", "Payments/Partners/record_partner_protection",
            "Overviews/LostPayments/lost_payment_account",
        ]),
    .service(
        "Canteen", ["Lists", "Paper", "Spreadsheet", "Tables", .crypto],
        functions: ["Diners/Categories/dated_rate", "Diners/Categories/entitled", "record_protections"]),
    .service(
        "Access", ["Curl", "Lists", "Spreadsheet", "Tables", .crypto],
        functions: ["Turnstiles/Gates/Lists/note_list_change", "record_protections"]),
    .service(
        "Journal", journalParts + ["Files", "Lists", "Tables"],
        functions: [
            "Family/Statistics/stamp_marks", "Extracurricular/Supplementary/Contracts/take_place_in_group",
            "Extracurricular/Supplementary/Organisations/keep_school_words", "Timetable/stamp_timetable", "Teaching/Lessons/stamp_rolls",
            "record_protections",
        ],
        apart: journalCoreFolders + foldersOverJournalCore),
    .service(
        "Notifier", ["CGMime", "Curl", "Files", "Mail", "Paper", "Spreadsheet", .crypto], functions: ["record_protections"]),
    .executableTarget(
        name: "Contracts", dependencies: ["Kernel", "Events", "Messaging", .argumentParser], path: "Shared/Contracts",
        swiftSettings: .strict),
    .executableTarget(
        name: "Benchmarks",
        dependencies: [
            "Executors", "Kernel", "Events", "Postgres", "RabbitMQ", "Messaging", "Directory", "Web", "JournalCore", .jwt, .logging,
            .argumentParser,
        ],
        path: "Tests/Benchmarks/Swift", swiftSettings: .strict),
]

let sharedTests: [Target] = [
    .tests(of: "Kernel"),
    .tests(of: "Events", ["Kernel", "Contracts"], resources: [.copy("Golden")], beside: ["validate_asyncapi.py"]),
    .tests(of: "Postgres", ["Executors", "Kernel"]),
    .tests(of: "RabbitMQ", ["Kernel"]),
    .tests(of: "Messaging", ["Kernel", "Events", "Postgres", "RabbitMQ"]),
    .tests(of: "Directory", ["Kernel", "Events", "Postgres", "Messaging"]),
    .tests(of: "Web", ["Kernel", "Events", "Messaging", "Directory", "Postgres", .hummingbird, .httpTypes, .jwt, .logging]),
    .tests(
        of: "Files", ["Kernel", "Events", "Messaging", "Directory", "Postgres", "Web", .hummingbird, .httpTypes, .jwt, .logging],
        beside: ["Photos"]),
    .testTarget(
        name: "ServiceTests", dependencies: serviceParts + ["Support", .configuration], path: "Tests/Service",
        swiftSettings: .strict),
    .tests(of: "Curl", [.httpTypes], beside: ["web_server.py"]),
    .tests(of: "Mail", ["Kernel"]),
    .tests(of: "Paper", ["Kernel", "Directory", "Spreadsheet", "Tables", "Web", .httpTypes]),
    .tests(of: "Tables", ["Kernel", "Spreadsheet"], beside: ["Files"]),
    .tests(of: "Lists", ["Kernel", "Postgres", "Tables", "Web", .logging]),
]
let serviceTests: [Target] = services.map { name in
    let extra: [String: [Target.Dependency]] = [
        "Access": ["Tables"], "Canteen": ["Tables", .argumentParser], "Identity": ["Curl", "Tables"],
        "Journal": journalParts + ["Spreadsheet", "Tables"],
        "Ledger": ["Canteen", "Curl", "Tables", .argumentParser], "Notifier": ["Mail", .argumentParser, .crypto],
    ]
    let beside = [
        "Identity": ["openid_provider.py", "portal_persons.json"], "Ledger": ["acquirer_check.py"],
        "Notifier": ["kannel.py", "sms_gateway.py", "sms_ru.py", "sms_ru_check.py"],
        "Journal": ["read_calendar.py"],
    ]
    return .tests(of: name, serviceParts + (extra[name] ?? []), beside: beside[name] ?? [])
}
let allServices = services.map { Target.Dependency(stringLiteral: $0) } + journalParts
let wholeTests: [Target] = [
    .testTarget(
        name: "ArchitectureTests", dependencies: ["Kernel", "Support"], path: "Tests/Architecture",
        exclude: ["released-locks.txt"],
        swiftSettings: .strict),
    .testTarget(
        name: "RoundsTests", dependencies: allServices + serviceParts + ["Mail", "Support"],
        path: "Tests/Rounds", exclude: ["Seeds"], swiftSettings: .strict),
    .testTarget(
        name: "JourneysTests", dependencies: allServices + serviceParts + ["Lists", "Support", "Tables", .jwt],
        path: "Tests/Journeys", exclude: ["Town/recount_town.py", "Town/school_exports.py", "save_lists.py", "validate_openapi.py"],
        swiftSettings: .strict),
]
let testTargets = sharedTests + serviceTests + wholeTests

/// A target with everything it stands on.
func closure(of wanted: [Target], in all: [Target]) -> [Target] {
    var names = Set(wanted.map(\.name))
    var rest = wanted
    while let target = rest.popLast() {
        for dependency in target.dependencies {
            guard case .byNameItem(let name, _) = dependency, names.insert(name).inserted else { continue }
            rest += all.filter { $0.name == name }
        }
    }
    return all.filter { names.contains($0.name) }
}

/// What tests stand on: servers of their own, a database for each case.
let support = Target.target(
    name: "Support",
    dependencies: [
        "Curl", "Kernel", "Postgres", "RabbitMQ", .hummingbird, .httpTypes, .logging, .product(name: "NIOEmbedded", package: "swift-nio"),
    ],
    path: "Tests/Support", exclude: ["pop3_server.py", "push_service.py", "schemathesis_hooks.py", "smtp_server.py"],
    swiftSettings: .strict)

let allTargets = systemLibraries + shims + sharedModules + journalModules + executables + [support] + testTargets
let targets: [Target] =
    if let chosenTests {
        closure(of: testTargets.filter { chosenTests.contains(String($0.name.dropLast("Tests".count))) }, in: allTargets)
    } else if isOnlyServices {
        closure(of: executables.filter { services.contains($0.name) }, in: allTargets)
    } else {
        allTargets
    }

let products: [Product] = targets.filter { $0.type == .executable }.map { .executable(name: $0.name, targets: [$0.name]) }

let package = Package(
    name: "Zvonok",
    products: products,
    dependencies: [
        .package(url: "https://github.com/hummingbird-project/hummingbird", from: "2.28.1"),
        .package(url: "https://github.com/apple/swift-configuration", from: "1.4.0", traits: [.defaults, "YAML"]),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.13.0"),
        .package(url: "https://github.com/apple/swift-http-types", from: "1.8.0", traits: []),
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.0"),
        .package(url: "https://github.com/apple/swift-log", from: "1.16.2"),
        .package(url: "https://github.com/apple/swift-metrics", from: "2.13.0"),
        .package(url: "https://github.com/apple/swift-distributed-tracing", from: "1.7.3"),
        .package(url: "https://github.com/apple/swift-service-context", from: "1.5.1"),
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
        .package(url: "https://github.com/apple/swift-collections", from: "1.6.0"),
        .package(url: "https://github.com/apple/swift-crypto", from: "4.5.2"),
        .package(url: "https://github.com/apple/swift-system", from: "1.8.1"),
        .package(url: "https://github.com/vapor/jwt-kit", from: "5.7.1"),
    ],
    targets: targets,
    cxxLanguageStandard: .cxx17
)
