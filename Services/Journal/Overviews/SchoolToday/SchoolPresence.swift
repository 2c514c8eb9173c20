import Directory
import Events
import Foundation
import Kernel
import Web

/// Where the pupils of a class are at a time, counted as the page of the class counts them.
struct ClassPresence: Sendable {
    let record: ClassRecord
    /// The number of pupils present; once the day is over, it includes those who have gone home.
    private(set) var here = 0
    /// The number of pupils who left while lessons go on, or whose whereabouts are still unknown.
    private(set) var others = 0
    private(set) var excused: [ChildRecord] = []
    private(set) var missing: [ChildRecord] = []
    private(set) var ill = 0
    let isTaught: Bool
    let isDayOver: Bool

    var all: Int { here + others + excused.count + missing.count }
    var address: String { Routes.address("/journal/classes/{class}/today", record.id) }
    /// Whether at least three pupils and a fifth of the class are ill; a head then considers suspending its lessons.
    var isMuchIll: Bool { ill >= 3 && ill * 5 >= all }

    init(_ record: ClassRecord, _ pupils: [(child: ChildRecord, day: PupilDay)], at time: TimeOfDay, isDayOver: Bool = false) {
        self.record = record
        self.isDayOver = isDayOver
        isTaught = pupils.contains { !$0.day.lessons.isEmpty }
        for (child, day) in pupils {
            switch day.place(at: time) {
            case .here: here += 1
            case .left where isDayOver: here += 1
            case .left, .unknown: others += 1
            case .missing: missing.append(child)
            case .excused:
                excused.append(child)
                if day.notes.contains(where: { $0.reason == .illness }) || day.lessons.contains(where: { $0.reason == .illness }) {
                    ill += 1
                }
            }
        }
    }

    /// Returns the presence of each class that has lessons today. The day is over when the last class's lessons are.
    static func of(_ classes: [ClassRecord], _ days: [ClassToday], _ visit: Visit) -> [ClassPresence] {
        let time = visit.zone.timeOfDay(of: visit.now)
        let pupils = Dictionary(days.map { ($0.classID, $0.pupils) }) { $1 }
        let isDayOver = days.allSatisfy { $0.pupils.allSatisfy { $0.day.lessons.allSatisfy { $0.ends <= time } } }
        return classes.map { ClassPresence($0, pupils[$0.id] ?? [], at: time, isDayOver: isDayOver) }.filter(\.isTaught)
    }
}

/// Who is in school: a sign for every pupil, a column for every class.
struct SchoolPresence: Encodable, Sendable, Equatable {
    struct Grade: Encodable, Sendable, Equatable {
        let title: String
        let share: String
        /// The drawing's text alternative, for screen readers.
        let label: String
        let address: String
        let seats: SeatDrawing
    }

    let heading: String
    /// Whether it tells who came today, not who is here now.
    let isDayOver: Bool
    let here: Int
    let all: Int
    let excused: Int
    let missing: Int
    /// The number of pupils who have gone home or whose whereabouts are unknown; nil for none.
    let others: Int?
    let alarm: String?
    /// Names the class with the most unexplained absences; nil if there is a tie, or no class has more than one.
    let worst: String?
    let address: String
    let grades: [Grade]

    /// Nil on a day without lessons.
    init?(_ classes: [ClassPresence], of school: UUID, _ visit: Visit) {
        guard !classes.isEmpty else { return nil }
        func sum(_ some: [ClassPresence], _ count: (ClassPresence) -> Int) -> Int { some.reduce(0) { $0 + count($1) } }
        (here, all) = (sum(classes, \.here), sum(classes, \.all))
        (excused, missing) = (sum(classes, \.excused.count), sum(classes, \.missing.count))
        let unheard = sum(classes, \.others)
        others = unheard == 0 ? nil : unheard
        isDayOver = classes[0].isDayOver
        heading = isDayOver ? visit.tr("Came today: %@ of %@", here, all) : visit.tr("In school: %@ of %@", here, all)
        alarm = missing == 0 ? nil : visit.trn(missing, "%d has not come, without a reason", "%d have not come, without a reason")
        let most = classes.map(\.missing.count).max() ?? 0
        let first = classes.filter { $0.missing.count == most }
        worst = most > 1 && first.count == 1 ? visit.tr("%@ of them in %@", most, first[0].record.name.text) : nil
        address = AbsentPupilsPage.address(school)
        let largest = classes.map(\.all).max() ?? 0
        grades = Dictionary(grouping: classes, by: \.record.name.grade).sorted { $0.key < $1.key }.map { grade, some in
            let share = visit.tr("%@ of %@", sum(some, \.here), sum(some, \.all))
            return Grade(
                title: visit.tr("Gr. %@", grade), share: share,
                label: visit.tr(
                    "Grade %@: %@; away with a reason: %@, without: %@", grade, share, sum(some, \.excused.count),
                    sum(some, \.missing.count)), address: AbsentPupilsPage.address(school, grade: grade),
                seats: SeatDrawing(some, largest: largest))
        }
    }
}
