import Support
import Testing

/// Within a module the compiler lets any folder use any other. This keeps a service's in the order of its README.
@Suite("A service's folders point one way") struct FolderOrderTests {
    /// Each service's areas and the folders inside them, from the lowest to the highest. An area of one capability is its own folder.
    private static let areas: [String: KeyValuePairs<String, [String]>] = [
        "Access": [
            "School": ["PageParts", "Live", "Calendar", "People"],
            "Cards": [],
            "Turnstiles": ["Devices", "Gates", "Passages", "Questions", "Monitoring", "Bridge", "DevicePages"],
            "Library": [],
            "Guarding": ["Wardrobe", "Sightings", "Presence", "RollCall", "Visitors", "Guard"],
            "Records": ["Moves", "YearChange", "Export", "API", "Retention"],
            "Commands": [],
        ],
        "Canteen": [
            "MealPlanning": ["Live", "Calendar", "Menu", "PageParts", "Rations", "Kiosk", "FederalFiles"],
            "Diners": [
                "Cards", "Moves", "Absences", "Categories", "Orders", "YearChange", "Allergens", "Diets", "Bans", "OpeningBalances",
            ],
            "Selling": ["Tills", "Sales", "Offline", "Complaints"],
            "Ordering": ["Requests", "Family"],
            "Reporting": ["Comparison", "SchoolToday", "Portions", "Purchases", "Month", "HotMeals", "Export", "API"],
            "Cooking": ["MenuFiles", "Kitchen", "Catering"],
            "Commands": [],
        ],
        "Identity": [
            "Records": ["Secrets", "Fields", "People", "Audit", "Classes", "Schools"],
            "Accounts": ["SecondFactor", "Sessions", "Roles", "Passwords", "Contact", "Gosuslugi", "PageParts"],
            "Administration": ["Versions", "Modules", "Warnings"],
            "Onboarding": ["Consents", "Grants", "Invitations", "Joining", "Registration"],
            "SigningIn": ["SignIn", "Recovery", "RoleOffers", "Profile", "Kiosks"],
            "Parents": ["Families", "Looks", "Contracts", "Certificates"],
            "Enrolment": [
                "Orders", "Moves", "Roster", "Export", "PeoplePages", "Merging", "Buildings", "Entry", "Letterhead", "OrderPages",
            ],
            "Staffing": ["Partners", "Admissions", "APIKeys", "Staff"],
            "Paperwork": ["ClassLists", "StudyCertificates", "AlphabeticalBook", "SchoolExport", "API", "Search"],
            "YearChange": [],
            "Uploads": [],
            "Commands": [],
        ],
        "Journal": [
            "School": ["PageParts", "Groups", "People"],
            "Timetable": [],
            "Teaching": ["Lessons", "Substitutions", "Plans"],
            "Assessment": ["Results", "Gradebook", "Submissions", "Papers", "Archive"],
            "Family": [],
            "Quizzes": [],
            "Extracurricular": ["Clubs", "ExtendedDay", "Portfolio", "Courses", "Supplementary"],
            "Overviews": ["MyClass", "SchoolToday", "Department"],
            "Placement": ["GroupPages", "NewYear", "Moves"],
            "ImportExport": ["Lists", "Exchange"],
        ],
        "Ledger": [
            "Bookkeeping": ["Books", "Calendar", "Corrections", "PageParts", "Lists"],
            "PupilAccounts": ["Categories", "Purse", "Limits", "Kiosk", "Pupils", "Moves", "FamilyTransfers"],
            "Purchases": ["Allowances", "Charging", "CashSales", "Failover", "Refunds"],
            "Balances": ["Statement", "Staff", "ClassBalances", "Debts"],
            "FreeMeals": ["Recounts", "Subsidies"],
            "PaidServices": [],
            "Payments": ["BankTransfers", "PaymentOrders", "Holders", "Partners", "CatererBank", "CardPayments", "PayingIn", "AutoTopUps"],
            "CashOffice": ["CashOuts", "Leavers", "Desk", "YearChange", "Opening"],
            "Certificates": [],
            "MonthEnd": ["MealMonth", "Supplier", "Payouts", "HolderDebts", "Reconciliation", "CatererActs", "Settlement"],
            "Overviews": ["SchoolToday", "LostPayments", "Waiting", "Export", "API", "Closing", "TownMonth"],
            "Commands": [],
        ],
        "Notifier": [
            "Activity": ["PageParts", "Feed", "Audiences", "Notices", "Choices", "Ahead", "Reports", "OpenMatters"],
            "Help": [],
            "Delivery": ["Mailing", "SignInLetters", "Alerts"],
            "Correspondence": ["Messages", "Announcements"],
            "SchoolNews": ["News", "Schools", "NewsPages"],
            "Placement": ["Moves", "YearChange"],
            "Overviews": ["Matters", "Home", "Digests"],
            "Consumers": [],
            "Commands": [],
        ],
    ]

    /// Each service's folders by their paths, from the lowest to the highest.
    private static let orders: [String: [String]] = areas.mapValues { areas in
        areas.flatMap { area, folders in folders.isEmpty ? [area] : folders.map { "\(area)/\($0)" } }
    }

    /// A service's Swift files by their paths below its folder.
    private static func sources(of service: String) throws -> [String: [SwiftToken]] {
        let root = "Services/\(service)/"
        let files = try SwiftFile.product.get().filter { $0.path.hasPrefix(root) }
        return Dictionary(uniqueKeysWithValues: files.map { (String($0.path.dropFirst(root.count)), $0.tokens) })
    }

    private static func folder(of path: String, in order: [String]) -> String? { order.first { path.hasPrefix("\($0)/") } }

    /// Every use of a top-level type that a higher folder declares.
    ///
    /// The files beside the folders stand above all of them. So does `Commands/`: the service lists its commands, and
    /// each of them starts the service.
    private static func upwardUses(in sources: [String: [SwiftToken]], order: [String]) -> [String] {
        func height(_ path: String) -> Int {
            guard let folder = folder(of: path, in: order), folder != "Commands" else { return order.count }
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
        let inFolders = try Self.sources(of: service).keys.filter { $0.contains("/") }
        expectEqual(Set(inFolders.map { Self.folder(of: $0, in: order) ?? $0 }), Set(order))
        let rows = try SourceTree.text("Services/\(service)/README.md").split(separator: "\n")
        // A row names an area in its first cell and the area's folders in the others.
        let listed = rows.filter { $0.prefixMatch(of: /\| `\w+\/` \|/) != nil }.flatMap { row in
            let names = row.matches(of: /`(\w+)\/`/).map { String($0.1) }
            return order.contains(names[0]) ? [names[0]] : names.dropFirst().map { "\(names[0])/\($0)" }
        }
        expectEqual(listed, order)
    }

    @Test("a service has at most 14 top-level folders", arguments: SourceTree.services) func fewAreas(service: String) {
        let paths = SourceTree.files(in: "Services/\(service)", ending: "").map { $0.split(separator: "/") }
        #expect(Set(paths.filter { $0.count > 3 }.map { $0[2] }).count <= 14)
    }

    @Test("commands and the service name each other, and no folder names either") func commandsStandWithTheService() {
        let sources = [
            "Service.swift": "struct Service { let command: Load }",
            "Commands/Load.swift": "struct Load { let service: Service }",
            "Lessons/Lesson.swift": "struct Lesson { let command: Load }",
        ]
        let found = Self.upwardUses(in: sources.mapValues(SwiftToken.all), order: ["Lessons", "Commands"])
        expectEqual(found, ["Lessons/Lesson.swift uses Load of Commands/Load.swift"])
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
        expectEqual(
            Self.upwardUses(in: sources.mapValues(SwiftToken.all), order: ["Lessons", "Results"]),
            [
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
