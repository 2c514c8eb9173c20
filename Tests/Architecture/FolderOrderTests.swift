import Support
import Testing

/// Within a module the compiler lets any folder use any other. This keeps a service's in the order of its README.
@Suite("A service's folders point one way") struct FolderOrderTests {
    /// Each service's folders, from the lowest to the highest.
    private static let orders: [String: [String]] = [
        "Access": [
            "PageParts", "Live", "Calendar", "People", "Cards", "Devices", "Gates", "Passages", "Questions",
            "Monitoring", "Bridge", "DevicePages", "Library", "Wardrobe", "Presence", "RollCall", "Visitors", "Guard",
            "Moves", "YearChange", "Export", "Retention", "Commands",
        ],
        "Canteen": [
            "Live", "Calendar", "Menu", "PageParts", "Cards", "Tills", "Moves", "Absences", "Rations", "Kiosk",
            "FederalFiles", "Categories", "Export", "YearChange", "Diets", "Bans", "Sales", "Offline", "Complaints",
            "Requests", "Comparison", "SchoolToday", "Family", "Purchases", "Month", "MenuFiles", "Kitchen", "Commands",
        ],
        "Identity": [
            "Secrets", "Fields", "People", "Audit", "Classes", "SecondFactor", "Roles", "Sessions", "Passwords",
            "Contact", "Gosuslugi", "PageParts", "Versions", "Modules", "Warnings", "Consents", "Grants", "Invitations",
            "Registration", "SignIn", "Recovery", "RoleOffers", "Profile", "Families", "Looks", "Contracts", "Kiosks",
            "Certificates", "Orders", "Moves", "Roster", "ClassLists", "Export", "PeoplePages", "Merging", "Entry",
            "Municipalities", "Staff", "Letterhead", "OrderPages", "StudyCertificates", "AlphabeticalBook",
            "SchoolExport", "YearChange", "Uploads",
            "Commands",
        ],
        "Journal": [
            "PageParts", "Groups", "People", "Timetable", "Lessons", "Substitutions", "Plans", "Results", "Gradebook",
            "Papers", "Archive", "Clubs", "Family", "Portfolio", "MyClass", "SchoolToday", "Quizzes", "Courses",
            "Supplementary", "GroupPages", "NewYear", "Moves", "Lists", "Exchange",
        ],
        "Ledger": [
            "Books", "Calendar", "Corrections",
            "PageParts", "Lists", "Categories", "Purse", "Limits", "Kiosk", "Pupils", "Moves",
            "Allowances", "Charging", "CashSales", "Failover", "Refunds", "Statement", "Recounts",
            "Subsidies", "BankTransfers", "PaymentOrders", "PaidServices", "Partners",
            "CardPayments", "PayingIn", "AutoTopUps", "FamilyTransfers", "CashOuts", "Leavers", "Desk", "YearChange",
            "Certificates", "MealMonth", "Staff", "Supplier", "Payouts", "Settlement", "ClassBalances", "SchoolToday",
            "Waiting", "Export", "Commands",
        ],
        "Notifier": [
            "PageParts", "Help", "Feed", "Audiences", "Notices", "Choices", "Ahead", "Reports", "Mailing",
            "SignInLetters", "Alerts",
            "Messages", "Announcements", "News", "Schools", "NewsPages", "Moves", "YearChange", "Home", "Digests",
            "Consumers", "Commands",
        ],
    ]

    /// A service's Swift files by their paths below its folder.
    private static func sources(of service: String) throws -> [String: [SwiftToken]] {
        let root = "Services/\(service)/"
        let files = try SwiftFile.product.get().filter { $0.path.hasPrefix(root) }
        return Dictionary(uniqueKeysWithValues: files.map { (String($0.path.dropFirst(root.count)), $0.tokens) })
    }

    private static func folder(of path: String) -> String? { path.firstIndex(of: "/").map { String(path[..<$0]) } }

    /// Every use of a top-level type that a higher folder declares.
    ///
    /// The files beside the folders stand above all of them. So does `Commands/`: the service lists its commands, and
    /// each of them starts the service.
    private static func upwardUses(in sources: [String: [SwiftToken]], order: [String]) -> [String] {
        func height(_ path: String) -> Int {
            guard let folder = folder(of: path), folder != "Commands" else { return order.count }
            return order.firstIndex(of: folder) ?? order.count
        }
        let files = sources.mapValues(TypeNames.init)
        var homes: [String: String] = [:]
        for (path, names) in files { for name in names.topLevel { homes[name] = path } }
        return files.flatMap { path, names in
            names.used.subtracting(names.declared).compactMap { name -> String? in
                guard let home = homes[name], height(home) > height(path) else { return nil }
                return "\(path) uses \(name) of \(home)"
            }
        }.sorted()
    }

    @Test("a file names only types of its own folder and of lower ones", arguments: SourceTree.services)
    func foldersPointOneWay(service: String) throws {
        let order = try #require(Self.orders[service])
        expectEqual(Self.upwardUses(in: try Self.sources(of: service), order: order), [])
    }

    @Test("every folder has its place in the order, and the README lists them in it", arguments: SourceTree.services)
    func orderIsComplete(service: String) throws {
        let order = try #require(Self.orders[service])
        expectEqual(Set(try Self.sources(of: service).keys.compactMap(Self.folder)), Set(order))
        let rows = try SourceTree.text("Services/\(service)/README.md").split(separator: "\n")
        #expect(rows.compactMap { $0.prefixMatch(of: /\| `(\w+)\/` \|/).map { String($0.1) } } == order)
    }

    @Test("commands and the service name each other, and no folder names either") func commandsStandWithTheService() {
        let sources = [
            "Service.swift": "struct Service { let command: Load }",
            "Commands/Load.swift": "struct Load { let service: Service }",
            "Lessons/Lesson.swift": "struct Lesson { let command: Load }",
        ]
        let found = Self.upwardUses(in: sources.mapValues(SwiftToken.all), order: ["Lessons", "Commands"])
        #expect(found == ["Lessons/Lesson.swift uses Load of Commands/Load.swift"])
    }

    @Test("a use is found in code and interpolations, not in comments, texts or nested names") func findsUpwardUses() {
        let sources = [
            "Results/Average.swift": "struct Average { let lesson: Lesson }\nprivate struct Hidden {}",
            "Service.swift": "final class Service {}",
            "Lessons/Lesson.swift": "struct Lesson { let average: Average }",
            "Lessons/Interpolation.swift": #"let text = "(\(max(1, 2) + Service.count))""#,
            "Lessons/Comment.swift": "// Average\nlet hidden: Hidden",
            "Lessons/Text.swift": #"let text = "\"Average \(f("Average")) Average""# + "\nlet long = \"\"\"\n\"Average\n\"\"\"",
            "Lessons/Nested.swift": "struct Page {\n    struct Average {}\n    let average: Average\n}",
            "Lessons/Qualified.swift": "let average: Page.Average",
        ]
        #expect(
            Self.upwardUses(in: sources.mapValues(SwiftToken.all), order: ["Lessons", "Results"]) == [
                "Lessons/Interpolation.swift uses Service of Service.swift", "Lessons/Lesson.swift uses Average of Results/Average.swift",
            ])
    }
}

/// The names of types in a Swift file.
private struct TypeNames {
    private static let keywords: Set = ["struct", "enum", "class", "actor", "protocol", "typealias"]

    /// Declared at the top level and visible to other files.
    private(set) var topLevel: Set<String> = []
    /// Declared at any depth.
    private(set) var declared: Set<String> = []
    /// Every word that is not a member of what stands before it.
    private(set) var used: Set<String> = []

    init(_ file: [SwiftToken]) {
        for index in file.indices {
            guard let name = Self.declaration(at: index, in: file) else { continue }
            let modifiers = file[..<index].suffix(3).filter { $0.line == file[index].line }.compactMap(\.word)
            if !modifiers.contains("private"), !modifiers.contains("fileprivate") { topLevel.insert(name) }
        }
        file.walk { tokens, index in
            if let name = Self.declaration(at: index, in: tokens) { declared.insert(name) }
            let isMember = tokens.at(index - 1)?.isSign(".") == true && tokens.at(index - 2)?.isSign(".") != true
            if let word = tokens[index].word, !isMember { used.insert(word) }
        }
    }

    /// The word at an index, if it is the name in the declaration of a type.
    private static func declaration(at index: Int, in tokens: [SwiftToken]) -> String? {
        tokens.at(index - 1)?.word.map(keywords.contains) == true ? tokens[index].word : nil
    }
}
