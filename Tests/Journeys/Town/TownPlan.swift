import Kernel
import Support

/// Ten unlike schools, their two caterers and a month of their lives. It knows nothing of the services.
struct TownPlan: Sendable {
    enum Trait: Sendable {
        /// The accountant closes the month before the late rate arrives.
        case closes
        /// The accountant confirms the recount of the late rate.
        case recounts
        case noTimetable, noGates, noCanteen, noData, anHourAhead, ownCategory
    }

    struct School: Sendable {
        let name: String
        /// The number of pupils in each grade.
        let sizes: [(grade: Int, pupils: Int)]
        /// Its caterers in order. A second one takes over on `change`.
        let caterers: [String]
        let traits: Set<Trait>

        var isTeaching: Bool { !traits.contains(.noData) }
        var isFeeding: Bool { isTeaching && !traits.contains(.noCanteen) }
        var hasGates: Bool { isTeaching && !traits.contains(.noGates) }
    }

    struct Class: Sendable {
        let school: Int
        let grade: Int
        /// No other class of the town has this letter.
        let letter: String

        var name: String { "\(grade)\(letter)" }
    }

    struct Pupil: Sendable {
        /// No other pupil of the town has this surname.
        let surname: String
        let firstClass: Int
        let hasBreakfast: Bool
        let hasLunch: Bool
        /// The category of free meals for which she has a document.
        let document: (category: String, from: Day)?
    }

    enum Presence: Sendable, Equatable {
        case comes(eats: Bool)
        /// Her class teacher records it before or after ordering closes.
        case ill(isInTime: Bool)
        case missing, inQuarantine
    }

    /// Something that is entered on one evening, and holds from a later or an earlier day.
    struct Change: Sendable {
        enum Subject: Sendable, Equatable {
            /// The meals and the budget of `townCategory`.
            case terms(meals: [String], budget: String)
            /// The school's second caterer replaces the first.
            case caterer(school: Int)
            /// The school moves to the neighbouring town.
            case municipality(school: Int)
            case closing(school: Int)
        }

        let subject: Subject
        let entered: Day
        let from: Day
    }

    static let caterers: [String] = ["Щи", "Каша"]
    static let schools: [School] = [
        School(name: "Лесная", sizes: [(2, 3), (6, 7), (10, 1)], caterers: ["Щи", "Каша"], traits: [.closes, .recounts]),
        School(name: "Озёрная", sizes: [(2, 2), (8, 3)], caterers: ["Щи"], traits: [.recounts]),
        School(name: "Речная", sizes: [(4, 3), (5, 1)], caterers: ["Щи", "Каша"], traits: [.closes, .anHourAhead]),
        School(name: "Горная", sizes: [(1, 3), (9, 2)], caterers: ["Щи", "Каша"], traits: [.noTimetable]),
        School(name: "Полевая", sizes: [(3, 3)], caterers: ["Щи"], traits: [.closes, .recounts, .noGates]),
        School(name: "Садовая", sizes: [(11, 3)], caterers: ["Каша"], traits: [.closes, .ownCategory]),
        School(name: "Луговая", sizes: [(3, 2), (7, 2)], caterers: ["Каша"], traits: [.recounts]),
        School(name: "Степная", sizes: [(1, 1)], caterers: [], traits: [.closes]),
        School(name: "Дальняя", sizes: [(5, 2)], caterers: [], traits: [.noCanteen]),
        School(name: "Новая", sizes: [(2, 2)], caterers: [], traits: [.noData]),
    ]
    static let classes: [Class] = zip(
        schools.indices.flatMap { school in schools[school].sizes.map { (school, $0.grade) } }, "АБВГДЕЖИКЛМНПРСТ"
    ).map { Class(school: $0.0, grade: $0.1, letter: String($1)) }

    static let primaryCategory: String = "Начальная школа"
    static let townCategory: String = "Малоимущие"
    static let ownCategory: String = "Многодетные"

    /// The pupil who moves from the first school to the second, and her new class.
    static let mover: Int = 1
    static let moversClass: Int = 3
    /// The class in which five pupils fall ill on one day, so that their number is not hidden.
    private static let sickClass: Int = 1
    static let quarantinedClass: Int = 12

    let first: Day
    let last: Day
    /// The Monday on which one caterer replaces the other.
    let change: Day
    private(set) var pupils: [Pupil] = []
    private(set) var presence: [Day: [Presence]] = [:]
    /// The price of each school's main dish, in kopecks.
    let prices: [Int]
    private(set) var dishes: [Day: [String]] = [:]

    var schoolDays: [Day] { (first...last).filter { $0.weekday <= 5 } }
    /// The Saturday from which the mover belongs to her new school.
    var move: Day { change + 5 }
    var quarantine: ClosedRange<Day> { (change + 7)...(change + 8) }
    /// The days on which the officer and the caterers read their first pages.
    var mornings: [Day] { [change - 3, change + 7] + schoolDays.suffix(1) }

    /// The month's changes in the order of their entry. Each kind is entered once ahead, and once dated back.
    var changes: [Change] {
        let both: [String] = ["breakfast", "lunch"]
        let planned: [(subject: Change.Subject, entered: Int, from: Int)] = [
            (.caterer(school: 2), -4, 0), (.caterer(school: 3), 1, 0), (.terms(meals: both, budget: "regional"), 1, 7),
            (.municipality(school: 3), 2, 9), (.closing(school: 7), 3, 9), (.closing(school: 8), 7, 3),
            (.terms(meals: both, budget: "regional"), 8, 3), (.terms(meals: both, budget: "municipal"), 9, 4),
            (.terms(meals: both, budget: "federal"), 9, 10), (.municipality(school: 5), 10, 4),
        ]
        return planned.map { Change(subject: $0.subject, entered: change + $0.entered, from: change + $0.from) }
    }

    func planned(_ subject: Change.Subject) -> Change? { changes.first { $0.subject == subject } }

    /// A school works until it is closed and knows of it.
    func isWorking(_ school: Int, on day: Day) -> Bool {
        planned(.closing(school: school)).map { day < $0.from || day <= $0.entered } ?? true
    }

    /// Draws a coming month that has no public holiday on a day whose portions are read.
    init(after today: Day, using dice: inout SeededGenerator) {
        var first: Day = today + 7
        while first.day != 1 || ![10, 11, 3, 4].contains(first.month) { first = first + 1 }
        self.first = first
        last = first + 31 - (first + 31).day
        change = (first + 17).monday
        prices = Self.schools.map { _ in 7_200 + dice.below(1_800) }
        let sizes: [Int] = Self.schools.flatMap(\.sizes).map(\.pupils)
        for (home, size) in sizes.enumerated() {
            for place in 0..<size { pupils.append(pupil(place, of: home, using: &dice)) }
        }
        for day in first...(last + 4) where day.weekday <= 5 {
            dishes[day] = Self.schools.map { _ in ["Плов", "Рагу", "Котлета"][dice.below(3)] }
            presence[day] = pupils.indices.map { presence(of: $0, on: day, using: &dice) }
        }
    }

    func home(of pupil: Int, on day: Day) -> Int { pupil == Self.mover && day >= move ? Self.moversClass : pupils[pupil].firstClass }

    func members(of home: Int, on day: Day) -> [Int] { pupils.indices.filter { self.home(of: $0, on: day) == home } }

    /// One school has no menu on the second of the `mornings`, and another has none on the day after it.
    func hasMenu(_ school: Int, on day: Day) -> Bool { (school, day) != (6, change + 7) && (school, day) != (4, change + 8) }

    /// Returns the first and last days of a school's caterers, in their order.
    func terms(at school: School) -> [(caterer: String, first: Day, last: Day?)] {
        school.caterers.enumerated().map { place, caterer in
            (caterer, place == 0 ? first - 30 : change, place + 1 < school.caterers.count ? change - 1 : nil)
        }
    }

    /// Returns the terms that are entered before the month. A caterer who is replaced during it has no last day yet.
    func firstTerms(at school: Int) -> [(caterer: String, first: Day, last: Day?)] {
        let all: [(caterer: String, first: Day, last: Day?)] = terms(at: Self.schools[school])
        return planned(.caterer(school: school)) == nil ? all : all.prefix(1).map { ($0.caterer, $0.first, nil) }
    }

    /// The first pupil of a class orders every meal, and in a senior class she has a document.
    private func pupil(_ place: Int, of home: Int, using dice: inout SeededGenerator) -> Pupil {
        let own: Class = Self.classes[home]
        let isSenior: Bool = own.grade > 4
        let school: School = Self.schools[own.school]
        let hasBreakfast: Bool = isSenior && (place == 0 || dice.chance(50))
        let hasLunch: Bool = place == 0 || pupils.count == Self.mover || dice.chance(70)
        let hasDocument: Bool = isSenior && school.isFeeding && (place == 0 || dice.chance(30))
        let category: String = school.traits.contains(.ownCategory) && place == 0 ? Self.ownCategory : Self.townCategory
        return Pupil(
            surname: own.letter + ["ар", "ел", "ин", "ом", "ус", "ят", "ык"][place] + "ова", firstClass: home,
            hasBreakfast: hasBreakfast, hasLunch: hasLunch, document: hasDocument ? (category, first + dice.below(15)) : nil)
    }

    private func presence(of pupil: Int, on day: Day, using dice: inout SeededGenerator) -> Presence {
        let home: Int = home(of: pupil, on: day)
        if home == Self.quarantinedClass, quarantine.contains(day) { return .inQuarantine }
        let isSick: Bool = home == Self.sickClass && day == change + 7 && members(of: home, on: day).suffix(5).contains(pupil)
        if isSick || dice.chance(6) { return .ill(isInTime: dice.chance(50)) }
        return dice.chance(6) ? .missing : .comes(eats: dice.chance(90))
    }
}
