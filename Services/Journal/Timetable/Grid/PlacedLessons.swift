import Foundation
import Kernel
import Web

/// The lessons of a whole school in a week, on a day or in a draft, from which a grid and its file are laid out.
struct PlacedLessons: Sendable {
    /// A row of the grid. Only the grids of teachers and rooms have separate rows for each shift.
    struct Hour: Sendable, Hashable {
        let weekday: Int
        var shift: Int = 1
        let number: Int
    }

    /// One hour of a lesson. The two hours of a double share their identifier.
    struct Lesson: Sendable {
        let id: UUID
        let hour: Hour
        let classes: [UUID]
        /// The title of the group that learns; nil for a whole class.
        var group: String?
        let subject: String
        let teachers: [UUID]
        let rooms: [String]
        var weeks: WeekMask = .everyWeek
        var link: String?
        /// What else is said of it, such as a substitution or a pin.
        var notes: [String] = []
        var clash: String?
        /// Whether it is cancelled or held at another hour.
        var isOff: Bool = false
    }

    /// An hour that is offered for the chosen lesson, or refused.
    struct Target: Encodable, Sendable {
        /// The hour in words, for those who hear the page.
        let name: String
        /// The label of the link or button; nil if the hour is not free.
        let label: String?
        /// Where a weekly lesson's move is confirmed; nil in a draft.
        var link: String?
        /// What the draft's form sends as its hour.
        var hour: String?
        var drawback: String?
    }

    struct Column: Sendable {
        /// ``TimetableChoice/nobody`` for the lessons without a teacher or a room.
        let owner: TimetableChoice
        let title: String
        /// A class's grade, whose columns are printed together.
        var grade: Int?
        /// Names a class's shift, unless that is always the first.
        var shift: String?

        var fullTitle: String { [title, shift].compactMap(\.self).joined(separator: "\n") }
    }

    let heading: String
    /// In the order of the columns.
    let classes: [(id: UUID, name: ClassName)]
    let names: [UUID: PersonName]
    let lessons: [Lesson]
    /// The lesson that is being moved. It may have no place yet.
    var chosen: Lesson?
    var targets: [Hour: Target] = [:]

    /// Returns the columns in which a lesson stands.
    func owners(of lesson: Lesson, by axis: GridAxis) -> [TimetableChoice] {
        let owners: [TimetableChoice] =
            switch axis {
            case .schoolClass: lesson.classes.map { .schoolClass($0) }
            case .teacher: lesson.teachers.filter { names[$0] != nil }.map { .teacher($0) }
            case .room: lesson.rooms.map { .room($0) }
            }
        return owners.isEmpty ? [.nobody] : owners.withoutRepeats
    }

    /// Returns every class, or the teachers or rooms that have a lesson.
    func columns(by axis: GridAxis, _ visit: Visit) -> [Column] {
        let all: [Lesson] = lessons + [chosen].compactMap(\.self)
        let hasRest: Bool = all.contains { owners(of: $0, by: axis) == [.nobody] }
        switch axis {
        case .schoolClass:
            return classes.map { id, name in
                Column(owner: .schoolClass(id), title: name.text, grade: name.grade, shift: shifts(of: id, visit))
            }
        case .teacher:
            let people: [(id: UUID, name: PersonName)] = Set(all.flatMap(\.teachers)).compactMap { id in names[id].map { (id, $0) } }
            let counts: [String: Int] = Dictionary(people.map { ($0.name.initials, 1) }, uniquingKeysWith: +)
            let columns: [Column] = people.sortedByName { NameOrder($0.name, id: $0.id) }.map { id, name in
                Column(owner: .teacher(id), title: counts[name.initials] == 1 ? Self.surnameFirst(name) : name.full)
            }
            return columns + (hasRest ? [Column(owner: .nobody, title: visit.tr("Without a teacher"))] : [])
        case .room:
            let rooms: [String] = Set(all.flatMap(\.rooms)).sorted { $0.compare($1, options: .numeric) == .orderedAscending }
            return rooms.map { Column(owner: .room($0), title: $0) }
                + (hasRest ? [Column(owner: .nobody, title: visit.tr("Without a room"))] : [])
        }
    }

    /// Returns `2-я смена`, with the weekdays if the class has another shift on the others; nil for the first shift.
    private func shifts(of schoolClass: UUID, _ visit: Visit) -> String? {
        // A joint lesson has the shift of its first class.
        let own: [Hour] = lessons.filter { $0.classes == [schoolClass] }.map(\.hour)
        let hours: [Hour] = own.isEmpty ? lessons.filter { $0.classes.contains(schoolClass) }.map(\.hour) : own
        let byShift: [Int: [Hour]] = Dictionary(grouping: hours, by: \.shift)
        let words: [String] = byShift.filter { $0.key > 1 }.sorted { $0.key < $1.key }.map { shift, hours in
            let days: [String] = Set(hours.map(\.weekday)).sorted().map { visit.format.weekday(number: $0) }
            return visit.tr("Shift %@", shift) + (byShift.count > 1 ? ": " + days.joined(separator: ", ") : "")
        }
        return words.isEmpty ? nil : words.joined(separator: "; ")
    }

    func row(_ hour: Hour, by axis: GridAxis) -> Hour { axis == .schoolClass ? Hour(weekday: hour.weekday, number: hour.number) : hour }

    /// Returns the lessons by row and column.
    func cells(by axis: GridAxis) -> [Hour: [TimetableChoice: [Lesson]]] {
        var cells: [Hour: [TimetableChoice: [Lesson]]] = [:]
        let ordered: [Lesson] = lessons.sorted { ($0.group ?? "", $1.weeks.text) < ($1.group ?? "", $0.weeks.text) }
        for lesson in ordered {
            for owner in owners(of: lesson, by: axis) { cells[row(lesson.hour, by: axis), default: [:]][owner, default: []].append(lesson) }
        }
        return cells
    }

    /// Returns the rows in order: for each weekday and shift, every number from the first lesson to the last that is used or offered.
    func rows(by axis: GridAxis) -> [Hour] {
        let used: [Hour] = (lessons.map(\.hour) + targets.keys).map { row($0, by: axis) }
        let shifts: [Hour: [Hour]] = Dictionary(grouping: used) { Hour(weekday: $0.weekday, shift: $0.shift, number: 0) }
        return shifts.sorted { ($0.key.weekday, $0.key.shift) < ($1.key.weekday, $1.key.shift) }.flatMap { shift, hours -> [Hour] in
            let numbers: [Int] = hours.map(\.number)
            return (numbers.reduce(1, min)...numbers.reduce(1, max)).map { Hour(weekday: shift.weekday, shift: shift.shift, number: $0) }
        }
    }

    /// Returns a lesson's classes, group, weeks, teachers and rooms, without what its column says.
    func details(of lesson: Lesson, by axis: GridAxis, _ visit: Visit) -> [String] {
        var details: [String?] = []
        if axis != .schoolClass {
            details.append(classes.filter { lesson.classes.contains($0.id) }.map(\.name.compact).joined(separator: ", "))
        }
        details += [lesson.group, LineWords.weeks(lesson.weeks, visit)]
        if axis != .teacher { details += lesson.teachers.map { names[$0]?.initials } }
        if axis != .room { details += lesson.rooms }
        return details.compactMap(\.self)
    }

    /// Returns `Ветрова А. П.`.
    static func surnameFirst(_ name: PersonName) -> String {
        ([name.surname] + [name.given, name.patronymic].compactMap { $0?.first.map { "\($0)." } }).joined(separator: " ")
    }
}
