import Web

/// A guide to one long job of the staff. Its words stand in `Views/help/guides`.
enum Guide: CaseIterable, Sendable {
    case handingIn, yearChange, orders, mealMonth, certificates, timetable, archive, rollCall
    case gradebook, afternoonGroups, extendedDay, daysAtHome, ownCurricula, moves, families, messages, movingIn
    case department, caterer

    /// Returns the guides to the user's work.
    static func all(for visit: Visit) -> [Guide] {
        let menu: Set<String> = visit.menuSections
        // A teacher of a school without marks has no gradebook in her menu, and still needs the teachers' other guides.
        let work: Set<String> = menu.union(visit.sections.filter { $0 == "gradebook" })
        return allCases.filter { !($0.isAboutMarks ? menu : work).isDisjoint(with: $0.sections) }
    }

    /// Whether the guide is of no use in a school that keeps its marks elsewhere (BS-2).
    var isAboutMarks: Bool { self == .handingIn || self == .gradebook || self == .archive }

    var address: String {
        switch self {
        case .handingIn: "/notifier/help/guides/handing-in"
        case .yearChange: "/notifier/help/guides/year-change"
        case .orders: "/notifier/help/guides/orders"
        case .mealMonth: "/notifier/help/guides/meal-month"
        case .certificates: "/notifier/help/guides/certificates"
        case .timetable: "/notifier/help/guides/timetable"
        case .archive: "/notifier/help/guides/archive"
        case .rollCall: "/notifier/help/guides/roll-call"
        case .gradebook: "/notifier/help/guides/gradebook"
        case .afternoonGroups: "/notifier/help/guides/afternoon-groups"
        case .extendedDay: "/notifier/help/guides/extended-day"
        case .daysAtHome: "/notifier/help/guides/days-at-home"
        case .ownCurricula: "/notifier/help/guides/own-curricula"
        case .moves: "/notifier/help/guides/moves"
        case .families: "/notifier/help/guides/families"
        case .messages: "/notifier/help/guides/messages"
        case .movingIn: "/notifier/help/guides/moving-in"
        case .department: "/notifier/help/guides/department"
        case .caterer: "/notifier/help/guides/caterer"
        }
    }

    func title(for visit: Visit) -> String {
        switch self {
        case .handingIn: visit.tr("Work that is handed in through the diary")
        case .yearChange: visit.tr("The change of year, step by step")
        case .orders: visit.tr("Orders, certificates and the alphabetical book")
        case .mealMonth: visit.tr("A month of meals, from rates to payment")
        case .certificates: visit.tr("Certificates: the register and the money")
        case .timetable: visit.tr("Composing a timetable")
        case .archive: visit.tr("Keeping the archive of journals")
        case .rollCall: visit.tr("The roll call after an alarm")
        case .gradebook: visit.tr("Typing marks in the gradebook")
        case .afternoonGroups: visit.tr("Clubs and extracurricular courses")
        case .extendedDay: visit.tr("Keeping an extended-day group")
        case .daysAtHome: visit.tr("Quarantine, remote lessons and days at home")
        case .ownCurricula: visit.tr("Teaching at home and a pupil's own curriculum")
        case .moves: visit.tr("When a pupil, a parent or a teacher moves or leaves")
        case .families: visit.tr("What families see and are asked")
        case .messages: visit.tr("Messages and the hours for them")
        case .movingIn: visit.tr("Moving in from another system")
        case .department: visit.tr("The education department's figures")
        case .caterer: visit.tr("The caterer and his schools")
        }
    }

    /// The sections of the menu in which the guide's work is done.
    private var sections: Set<String> {
        switch self {
        case .handingIn: ["gradebook"]
        case .yearChange: ["year-change"]
        case .orders: ["orders"]
        case .mealMonth: ["month"]
        case .certificates: ["certificate-desk", "certificate-money", "certificate-terms", "applications"]
        case .timetable: ["substitutions"]
        case .archive: ["periods"]
        case .rollCall: ["roll-call"]
        case .gradebook: ["gradebook"]
        case .afternoonGroups: ["gradebook", "substitutions"]
        case .extendedDay: ["gradebook", "substitutions"]
        case .daysAtHome: ["substitutions"]
        case .ownCurricula: ["substitutions"]
        case .moves: ["orders", "substitutions"]
        case .families: ["gradebook", "class"]
        case .messages: ["gradebook", "class", "orders"]
        case .movingIn: ["staff"]
        case .department: ["department"]
        case .caterer: ["caterer", "caterer-statements"]
        }
    }
}

/// The page of one guide. The instructions link to it for those who do its work; anybody may open its address.
struct GuidePage: Page {
    static let template = "help/guide"
    let title: String
    let section = ""
    let isHandingIn: Bool
    let isYearChange: Bool
    let isOrders: Bool
    let isMealMonth: Bool
    let isCertificates: Bool
    let isTimetable: Bool
    let isArchive: Bool
    let isRollCall: Bool
    let isGradebook: Bool
    let isAfternoonGroups: Bool
    let isExtendedDay: Bool
    let isDaysAtHome: Bool
    let isOwnCurricula: Bool
    let isMoves: Bool
    let isFamilies: Bool
    let isMessages: Bool
    let isMovingIn: Bool
    let isDepartment: Bool
    let isCaterer: Bool

    init(_ guide: Guide, for visit: Visit) {
        title = guide.title(for: visit)
        isHandingIn = guide == .handingIn
        isYearChange = guide == .yearChange
        isOrders = guide == .orders
        isMealMonth = guide == .mealMonth
        isCertificates = guide == .certificates
        isTimetable = guide == .timetable
        isArchive = guide == .archive
        isRollCall = guide == .rollCall
        isGradebook = guide == .gradebook
        isAfternoonGroups = guide == .afternoonGroups
        isExtendedDay = guide == .extendedDay
        isDaysAtHome = guide == .daysAtHome
        isOwnCurricula = guide == .ownCurricula
        isMoves = guide == .moves
        isFamilies = guide == .families
        isMessages = guide == .messages
        isMovingIn = guide == .movingIn
        isDepartment = guide == .department
        isCaterer = guide == .caterer
    }
}
