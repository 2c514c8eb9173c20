import Kernel
import Tables

/// The hour of a lesson as a file writes it: `3`, «3 урок», `1-2`, `8:30–9:15`, «1 (8.30)».
enum LessonHour: Sendable, Hashable {
    case numbers(ClosedRange<Int>)
    case starts(TimeOfDay)

    private static let romans = ["i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix", "x"]

    init?(_ cell: String) {
        guard cell.utf8.count < 80 else { return nil }
        let text = cell.lowercased()
        let words = text.split { !$0.isLetter }
        if let roman = words.first.flatMap({ Self.romans.firstIndex(of: String($0)) }), words.dropFirst().allSatisfy({ $0 == "урок" }) {
            self = .numbers((roman + 1)...(roman + 1))
            return
        }
        guard words.allSatisfy({ ["урок", "ур", "уроки", "й", "ый", "ой", "ий", "с", "до", "пара"].contains(String($0)) }) else {
            return nil
        }
        let figures = text.split { !$0.isNumber && $0 != ":" && $0 != "." }.map { String($0.hasSuffix(".") ? $0.dropLast() : $0) }
            .filter { !$0.isEmpty }
        guard let first = figures.first else { return nil }
        let numbers = figures.prefix { TimeOfDay($0) == nil }.map { Int($0.hasSuffix(".0") ? String($0.dropLast(2)) : $0) ?? -1 }
        // A time that was typed as a number has lost its last zero.
        let typed: TimeOfDay? = figures.count == 1 && numbers == [-1] ? TimeOfDay(first + "0") : nil
        if let time = TimeOfDay(first) ?? typed.flatMap({ $0.hour >= 7 ? $0 : nil }) {
            self = .starts(time)
        } else if numbers.count == 1, (0...14).contains(numbers[0]) {
            self = .numbers(numbers[0]...numbers[0])
        } else if numbers.count == 2, (0...13).contains(numbers[0]), numbers[1] == numbers[0] + 1 {
            self = .numbers(numbers[0]...numbers[1])
        } else if [2, 4].contains(numbers.count), numbers[0] >= 7, let time = TimeOfDay("\(first):\(figures[1])") {
            self = .starts(time)
        } else {
            return nil
        }
    }

    /// A sort key that grows through the day: the lesson's number, or the minutes of its start time.
    var order: Int {
        switch self {
        case .numbers(let numbers): numbers.lowerBound
        case .starts(let time): time.minutes
        }
    }

    var isTime: Bool { if case .starts = self { true } else { false } }
}

/// A lesson of a table whose number and weeks can be told only when the whole file is read.
struct FoundLesson {
    /// The number of the lesson that begins at a time by the school's bells, for a class as the file names it and a
    /// weekday.
    typealias Bells = @Sendable (_ schoolClass: String, _ weekday: Int, _ starts: TimeOfDay) -> Int?

    let place: Int
    let classes: [String]
    let group: String?
    let weekday: Int
    let hour: LessonHour
    let subject: String
    let teachers: [String]
    let rooms: [String]
    var weeks = NamedWeeks.mask(.everyWeek)
    /// The school shift; nil if the file names none.
    var shift: Int?

    /// The class, group and time that a lesson occupies, used to find overlaps.
    struct Slot: Hashable {
        let schoolClass: String?
        let group: String?
        let weekday: Int?
        let hour: LessonHour?
        let weeks: NamedWeeks
        let shift: Int?
    }

    var slot: Slot { Slot(schoolClass: classes.first, group: group, weekday: weekday, hour: hour, weeks: weeks, shift: shift) }
}

extension FileTimetable {
    /// Numbers the lessons and adds them.
    /// Times go by the school's bells where these have them all, else by their order in a shift.
    mutating func add(_ found: [FoundLesson], bells: FoundLesson.Bells) {
        var times: [Int: Set<TimeOfDay>] = [:]
        var hasBells = true
        for lesson in found {
            guard case .starts(let time) = lesson.hour else { continue }
            times[lesson.shift ?? 1, default: []].insert(time)
            hasBells = hasBells && bells(lesson.classes[0], lesson.weekday, time) != nil
        }
        let order = times.mapValues { $0.sorted() }
        let cycle = NamedWeeks.cycle(of: found.lazy.map(\.weeks))
        var known: Set<Lesson> = []
        for one in found {
            let numbers: [Int] =
                switch one.hour {
                case .numbers(let numbers): Array(numbers)
                case .starts(let time) where hasBells: [bells(one.classes[0], one.weekday, time) ?? 0]
                case .starts(let time): [(order[one.shift ?? 1]?.firstIndex(of: time) ?? 0) + 1]
                }
            for number in numbers {
                func lesson(at place: Int) -> Lesson {
                    Lesson(
                        place: place, classes: one.classes, group: one.group, weekday: one.weekday, number: number, subject: one.subject,
                        teachers: one.teachers, rooms: one.rooms, weeks: one.weeks.mask(inCycleOf: cycle).text)
                }
                if known.insert(lesson(at: 0)).inserted {
                    lessons.append(lesson(at: one.place))
                } else {
                    left.append(Left(place: one.place, reason: .twice, what: (one.classes + [one.subject]).joined(separator: " ")))
                }
            }
        }
        if hasBells, !times.isEmpty {
            account.guess(Sentence("The numbers of the lessons are found by their times in the school's bells."))
        }
        for (_, times) in order.sorted(by: { $0.key < $1.key }) where !hasBells {
            let list = times.prefix(15).enumerated().map { "\($1.text) → \($0 + 1)" }.joined(separator: ", ")
            account.guess(Sentence("The school's bells do not have these times, so the lessons are numbered in their order: %@.", list))
        }
        if found.contains(where: { $0.weeks.last > 0 }) { account.guess(Self.numberedWeeks(cycle)) }
        let shifts = Dictionary(grouping: found) { $0.shift ?? 0 }
        for (shift, lessons) in shifts.sorted(by: { $0.key < $1.key }) where shift > 0 {
            let classes = Set(lessons.flatMap(\.classes)).sorted().prefix(60).joined(separator: ", ")
            account.guess(
                Sentence(
                    "Shift %@ in the file: %@. The file does not change a class's shift: check it on the page of the school year.",
                    "\(shift)", classes))
        }
    }

    static func numberedWeeks(_ cycle: Int) -> Sentence {
        Sentence("The weeks take turns in a cycle of %@. Week 1 is the first of the school year.", "\(cycle)")
    }
}
