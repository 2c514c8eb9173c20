import Events
import Foundation
import Kernel

/// What becomes of a pupil at the change of year.
enum YearDecision: String, Sendable, CaseIterable {
    case promoted
    /// Promoted with academic debts (MV-8).
    case conditional
    case repeats
    /// Stays in his class until an autumn examination is decided by an order of its own (MV-12).
    case awaits
    case graduates
    case leaves
    /// The pupil is already in next year's class.
    case placed

    /// English; the catalogue has the Russian.
    var title: String {
        switch self {
        case .promoted: "goes on"
        case .conditional: "goes on conditionally"
        case .repeats: "repeats the year"
        case .awaits: "awaits an autumn examination"
        case .graduates: "graduates"
        case .leaves: "leaves the school"
        case .placed: "is in next year's class already"
        }
    }
}

/// What a change of year would do with the school as it is: the proposals, with the school's own choices in their place.
struct YearPlan: Sendable {
    enum Destination: Sendable, Equatable {
        case finishes
        /// The class of this letter in the next grade.
        case letter(String)
    }

    struct SchoolClass: Sendable {
        let id: UUID
        let name: ClassName
        var teachers: [UUID] = []
        var tutors: [UUID] = []
        /// Those of both who had their role before this year's last pupil left the class.
        var formerStaff: Set<UUID> = []
        /// Whether this change opened the class; such a class is ignored in finding which grades the school has.
        var isNew = false
        var chosen: Destination?
    }

    /// A decision that somebody has made about a pupil.
    struct Choice: Sendable, Equatable {
        var decision: YearDecision
        /// The letter of the next class, if it differs from the classmates'; the decision gives the grade.
        var letter: String?
        var reason: LeavingReason?
        var elsewhere: String?
    }

    struct Pupil: Sendable {
        let id: UUID
        let name: PersonName
        let classID: UUID
        var birthDate: Day?
        var debts: [String] = []
        /// Whether the pupil came or changed grade during the summer, and so is already in next year's class.
        var isPlaced = false
        /// The class in which he finished the year, if he has been moved into the next grade since.
        var formerClassID: UUID?
        /// An order outside the change that settles his next year.
        var ownOrder: OwnOrder?
        var choice: Choice?
    }

    struct OwnOrder: Sendable {
        /// The pupil's next class; nil for a pupil who leaves.
        let to: ClassName?
        var reason: LeavingReason?
    }

    struct Move: Sendable {
        let pupil: Pupil
        let from: ClassName
        let choice: Choice
        /// The pupil's next class; nil for a pupil who leaves.
        let to: ClassName?

        var decision: YearDecision { choice.decision }
    }

    /// The grades with which a level of school ends (MV-9).
    static let lastOfLevel: Set<Int> = [4, 9, 11, 12]

    let day: Day
    /// The school's open classes, sorted by name.
    let classes: [SchoolClass]
    let newcomers: [ExpectedPupil]
    /// The class of each child whom a separate order enrols by the day of the change.
    let enrolled: [UUID: ClassName]
    /// The class teachers that the school chose, by next year's class; empty for nobody.
    let chosenTeachers: [ClassName: [UUID]]
    private(set) var moves: [Move] = []
    /// The number of pupils, by class, who are finishing the year there; pupils already placed are not counted.
    private let sizes: [UUID: Int]
    /// For a class most of whose pupils go on by separate orders, where most of those go and how many they are.
    private let ordered: [UUID: Cohort]

    private struct Cohort: Sendable {
        let to: ClassName
        let size: Int
    }

    init(
        day: Day, classes: [SchoolClass], pupils: [Pupil], newcomers: [ExpectedPupil] = [],
        enrolled: [UUID: ClassName] = [:], chosenTeachers: [ClassName: [UUID]] = [:]
    ) {
        (self.day, self.newcomers, self.enrolled, self.chosenTeachers) = (day, newcomers, enrolled, chosenTeachers)
        self.classes = classes.sorted { $0.name < $1.name }
        sizes = pupils.reduce(into: [:]) { sizes, pupil in
            if !pupil.isPlaced, pupil.formerClassID == nil { sizes[pupil.classID, default: 0] += 1 }
        }
        ordered = Self.cohorts(of: pupils, in: classes)
        let places = Dictionary(classes.map { ($0.id, (name: $0.name, next: next(of: $0))) }) { first, _ in first }
        moves = pupils.compactMap { pupil in places[pupil.classID].map { move(pupil, from: $0.name, withClassTo: $0.next) } }
    }

    // MARK: Classes

    private static func cohorts(of pupils: [Pupil], in classes: [SchoolClass]) -> [UUID: Cohort] {
        let names: [UUID: ClassName] = Dictionary(classes.map { ($0.id, $0.name) }) { first, _ in first }
        let ofThisYear: [Pupil] = pupils.filter { !$0.isPlaced || $0.formerClassID != nil }
        var found: [UUID: Cohort] = [:]
        for (id, classmates) in Dictionary(grouping: ofThisYear, by: { $0.formerClassID ?? $0.classID }) {
            guard let grade = names[id]?.grade else { continue }
            let targets: [ClassName] = classmates.compactMap { pupil in
                pupil.formerClassID == nil ? pupil.ownOrder?.to : names[pupil.classID]
            }.filter { $0.grade == grade + 1 }
            let counted = Dictionary(grouping: targets) { $0 }.sorted { $0.key < $1.key }
            guard 2 * targets.count > classmates.count, let most = counted.max(by: { $0.value.count < $1.value.count })
            else { continue }
            found[id] = Cohort(to: most.key, size: most.value.count)
        }
        return found
    }

    /// The classes whose pupils go on or finish.
    var movingClasses: [SchoolClass] { classes.filter { sizes[$0.id] != nil } }

    /// Where a class goes as a whole; nil when it finishes school.
    func next(of schoolClass: SchoolClass) -> ClassName? {
        if schoolClass.chosen == nil || sizes[schoolClass.id] == nil, let cohort = ordered[schoolClass.id] {
            return cohort.to
        }
        guard case .letter(let letter) = schoolClass.chosen ?? proposal(for: schoolClass.name) else { return nil }
        return ClassName(grade: schoolClass.name.grade + 1, letter: letter)
    }

    func proposal(for name: ClassName) -> Destination {
        let above = classes.filter { !$0.isNew && $0.name.grade > name.grade }.map(\.name)
        if Self.lastOfLevel.contains(name.grade), above.isEmpty { return .finishes }
        // Fewer go on after grade 9, so the tenth classes that there are take them in.
        let tenth = name.grade == 9 ? above.filter { $0.grade == 10 }.map(\.letter) : []
        return .letter(tenth.contains(name.letter) ? name.letter : tenth.first ?? name.letter)
    }

    /// The classes of the new year: those that get pupils, and the first grade's, which wait for theirs.
    var nextClasses: [ClassName] {
        let waiting = classes.filter { $0.name.grade == 1 && !$0.isNew }.map(\.name)
        return Set(neededClasses + waiting).sorted()
    }

    /// The classes that have to be open on the day.
    var neededClasses: [ClassName] {
        let led = classes.map(\.name).filter { name in
            name.grade == 1 && !(chosenTeachers[name] ?? returning(to: name)).isEmpty
        }
        let filled: [ClassName] = moves.compactMap(\.to) + arriving.map(\.className) + enrolled.values
        return Set(movingClasses.compactMap(next) + filled + led).sorted()
    }

    /// The newcomers who are not at the school yet.
    var arriving: [ExpectedPupil] { newcomers.filter { !$0.isPresent } }

    /// Returns the proposed class teachers of one of next year's classes.
    ///
    /// Whoever was appointed to it for the new year stays; otherwise the largest class that arrives brings its own.
    /// A teacher who finishes a fourth class takes a first class, if there is one, instead of going on.
    func proposedTeachers(of name: ClassName) -> [UUID] {
        let own: [UUID] = staying(\.teachers, in: name)
        guard own.isEmpty else { return own }
        if name.grade == 1 { return returning(to: name) }
        let taken: [UUID] = name.grade == 5 ? returningTeachers.values.flatMap(\.self) : []
        func brought(by source: SchoolClass) -> [UUID] { going(\.teachers, with: source).filter { !taken.contains($0) } }
        let led: [SchoolClass] = sources(of: name).filter { !brought(by: $0).isEmpty }
        return led.max { size(of: $0) < size(of: $1) }.map(brought) ?? []
    }

    /// The teachers of a fourth class who are proposed for this first class, unless the school has given them another.
    private func returning(to name: ClassName) -> [UUID] {
        (returningTeachers[name] ?? []).filter { teacher in !chosenTeachers.values.contains { $0.contains(teacher) } }
    }

    func teachers(of name: ClassName) -> [UUID] { chosenTeachers[name] ?? proposedTeachers(of: name) }

    func tutors(of name: ClassName) -> [UUID] {
        staying(\.tutors, in: name) + sources(of: name).flatMap { going(\.tutors, with: $0) }
    }

    /// The classes that go into one of next year's, by the change or by separate orders.
    func sources(of name: ClassName) -> [SchoolClass] {
        classes.filter { $0.name.grade + 1 == name.grade && size(of: $0) > 0 && next(of: $0) == name }
    }

    /// Next year's classes with pupils, for each teacher who would lead more than one; by their first class.
    var doublyLed: [(teacher: UUID, classes: [ClassName])] {
        let filled: Set<ClassName> = Set(moves.compactMap(\.to) + arriving.map(\.className) + enrolled.values)
        var led: [UUID: [ClassName]] = [:]
        for name in filled.sorted() {
            for teacher in teachers(of: name) { led[teacher, default: []].append(name) }
        }
        return led.filter { $0.value.count > 1 }.map { (teacher: $0.key, classes: $0.value) }
            .sorted { ($0.classes[0], $0.teacher) < ($1.classes[0], $1.teacher) }
    }

    private func size(of schoolClass: SchoolClass) -> Int {
        max(sizes[schoolClass.id] ?? 0, ordered[schoolClass.id]?.size ?? 0)
    }

    /// The staff of a class that has no pupils of the old year, as far as they stay with it.
    func staying(_ staff: KeyPath<SchoolClass, [UUID]>, in name: ClassName) -> [UUID] {
        guard let own = classes.first(where: { $0.name == name && sizes[$0.id] == nil }) else { return [] }
        let changesHands: Bool = ordered[own.id] != nil || !sources(of: name).isEmpty
        return own[keyPath: staff].filter { !changesHands || !own.formerStaff.contains($0) }
    }

    /// The staff of a class who go on with its pupils.
    func going(_ staff: KeyPath<SchoolClass, [UUID]>, with source: SchoolClass) -> [UUID] {
        source[keyPath: staff].filter { sizes[source.id] != nil || source.formerStaff.contains($0) }
    }

    // MARK: Pupils

    /// Whether the school has no class above this grade, so that finishing it is graduating.
    func isHighest(_ grade: Int) -> Bool { !classes.contains { !$0.isNew && $0.name.grade > grade } }

    /// Whether a pupil who leaves after this grade has passed it, at least on condition (MV-9).
    func passes(_ grade: Int, withDebts hasDebts: Bool) -> Bool { !hasDebts || !Self.lastOfLevel.contains(grade) }

    /// Why a choice cannot stand; nil when it can.
    func refusal(of choice: Choice, about pupil: Pupil, in grade: Int, withClassTo next: ClassName?) -> YearRefused? {
        let endsLevel = grade == 4 || grade == 9 || next == nil
        let hasDebts = !pupil.debts.isEmpty
        switch choice.decision {
        case .promoted, .conditional:
            if grade >= 12 { return .notNextGrade }
            if endsLevel, hasDebts || choice.decision == .conditional { return .levelUnfinished }
            if next == nil, choice.letter == nil { return .needsClass }
            return hasDebts && choice.decision == .promoted ? .hasDebts : nil
        case .graduates:
            return next != nil ? .classGoesOn : hasDebts ? .levelUnfinished : nil
        case .leaves:
            guard let reason = choice.reason else { return .needsReason }
            if reason == .finished { return !Self.lastOfLevel.contains(grade) ? .cannotFinish : hasDebts ? .levelUnfinished : nil }
            guard reason == .expulsion, let born = pupil.birthDate else { return nil }
            return (born.year + 15, born.month, born.day) > (day.year, day.month, day.day) ? .tooYoungToExpel : nil
        case .repeats, .awaits, .placed:
            return nil
        }
    }

    private func move(_ pupil: Pupil, from: ClassName, withClassTo next: ClassName?) -> Move {
        if let order = pupil.ownOrder {
            return Move(
                pupil: pupil, from: from, choice: Choice(decision: order.to == nil ? .leaves : .placed, reason: order.reason), to: order.to)
        }
        // A choice that a new debt has overtaken gives way to the proposal, and keeps the class that it named.
        let kept = pupil.choice.flatMap { refusal(of: $0, about: pupil, in: from.grade, withClassTo: next) == nil ? $0 : nil }
        let choice = kept ?? Choice(decision: proposal(for: pupil, in: from.grade, withClassTo: next), letter: pupil.choice?.letter)
        let to: ClassName? =
            switch choice.decision {
            case .promoted, .conditional: choice.letter.map { ClassName(grade: from.grade + 1, letter: $0) } ?? next
            case .repeats: ClassName(grade: from.grade, letter: choice.letter ?? from.letter)
            case .awaits, .placed: from
            case .graduates, .leaves: nil
            }
        return Move(pupil: pupil, from: from, choice: choice, to: to)
    }

    private func proposal(for pupil: Pupil, in grade: Int, withClassTo next: ClassName?) -> YearDecision {
        if pupil.isPlaced { return .placed }
        if pupil.debts.isEmpty { return next == nil ? .graduates : .promoted }
        return next == nil || grade == 4 || grade == 9 ? .awaits : .conditional
    }
}
