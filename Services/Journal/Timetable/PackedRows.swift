import Foundation
import Kernel

/// Packs timetable lines and lesson changes into about 30 and 20 bytes each, for ``TimetableYears``. The bytes never leave the process.
///
/// A number takes seven bits of each of its bytes. Whatever repeats, such as a subject or a list of teachers, is a place in ``Values``.
struct PackedRows {
    /// The distinct values that the rows of one school name.
    struct Values: Sendable, Equatable {
        fileprivate var groups: [UUID] = []
        fileprivate var texts: [String] = []
        fileprivate var rooms: [[String]] = []
        fileprivate var teachers: [[UUID]] = []
        fileprivate var weeks: [WeekMask] = []

        var bytes: Int {
            let lists: Int = rooms.heapBytes { $0.heapBytes(with: \.heapBytes) } + teachers.heapBytes(with: \.heapBytes)
            return lists + groups.heapBytes + texts.heapBytes(with: \.heapBytes) + weeks.heapBytes
        }
    }

    /// Which of a change's optional fields follow.
    private enum Flag: Int {
        case ownID, home, cancelled, was, joined, remark

        var bit: Int { 1 << rawValue }
    }

    /// Days are counted from 2024, so that those of two decades on either side take two bytes.
    private static let epoch: Int = 19_723

    private(set) var values: Values = Values()
    private var groups: [UUID: Int] = [:]
    /// By their bytes: equal strings may differ in them, and a lesson's identifier is derived from its subject's.
    private var texts: [[UInt8]: Int] = [:]
    private var rooms: [[Int]: Int] = [:]
    private var teachers: [[UUID]: Int] = [:]
    private var weeks: [WeekMask: Int] = [:]

    // MARK: - Rows that stay unpacked

    /// Returns an equal line whose texts and lists share their memory with those of other rows.
    mutating func sharingValues(_ line: TimetableLine) -> TimetableLine {
        let shared: LessonChange.Content = sharingValues(.init(subject: line.subject, teachers: line.teachers, rooms: line.rooms))
        return TimetableLine(
            id: line.id, group: line.group, weekday: line.weekday, number: line.number, subject: shared.subject, rooms: shared.rooms,
            teachers: shared.teachers, weeks: line.weeks, from: line.from, until: line.until)
    }

    mutating func sharingValues(_ change: LessonChange) -> LessonChange {
        let was: LessonChange.Content? = change.was.map { sharingValues($0) }
        let now: LessonChange.Content = sharingValues(change.now)
        return LessonChange(
            lesson: change.lesson, group: change.group, home: change.home, held: change.held, isCancelled: change.isCancelled, was: was,
            now: now, joined: change.joined, remark: change.remark, reliefs: change.reliefs)
    }

    private mutating func sharingValues(_ content: LessonChange.Content) -> LessonChange.Content {
        let found: [Int] = places(of: content)
        return LessonChange.Content(subject: values.texts[found[0]], teachers: values.teachers[found[1]], rooms: values.rooms[found[2]])
    }

    // MARK: - Packing

    /// - Parameter place: its place among the lines of all years.
    mutating func append(_ line: TimetableLine, at place: Int, to bytes: inout [UInt8]) {
        let content: [Int] = places(of: .init(subject: line.subject, teachers: line.teachers, rooms: line.rooms))
        let group: Int = Self.place(of: line.group, by: line.group, &groups, &values.groups)
        let mask: Int = Self.place(of: line.weeks, by: line.weeks, &weeks, &values.weeks)
        Self.append([place] + content, to: &bytes)
        Self.append(line.id, to: &bytes)
        Self.append([group, line.weekday, line.number, mask], to: &bytes)
        for day in [line.from, line.until] { Self.append([day.map { Self.number(of: $0) + 1 } ?? 0], to: &bytes) }
    }

    mutating func append(_ change: LessonChange, to bytes: inout [UInt8]) {
        let hasOwnID: Bool = change.lesson != Self.usualID(of: change.group, at: change.home ?? change.held)
        var flags: Int = 0
        if hasOwnID { flags |= Flag.ownID.bit }
        if change.home != nil { flags |= Flag.home.bit }
        if change.isCancelled { flags |= Flag.cancelled.bit }
        if change.was != nil { flags |= Flag.was.bit }
        if change.joined != nil { flags |= Flag.joined.bit }
        if change.remark != nil { flags |= Flag.remark.bit }
        let group: Int = Self.place(of: change.group, by: change.group, &groups, &values.groups)
        Self.append([flags, group, Self.number(of: change.held.day), change.held.number], to: &bytes)
        if let home = change.home { Self.append([Self.number(of: home.day), home.number], to: &bytes) }
        if hasOwnID { Self.append(change.lesson, to: &bytes) }
        if let was = change.was { Self.append(places(of: was), to: &bytes) }
        Self.append(places(of: change.now), to: &bytes)
        if let joined = change.joined { Self.append(joined, to: &bytes) }
        if let remark = change.remark { Self.append([place(of: remark)], to: &bytes) }
        Self.append([change.reliefs.count], to: &bytes)
        for relief in change.reliefs {
            Self.append(relief.substitute, to: &bytes)
            Self.append(relief.successor, to: &bytes)
        }
    }

    /// Returns the places of the subject, the teachers and the rooms.
    private mutating func places(of content: LessonChange.Content) -> [Int] {
        let subject: Int = place(of: content.subject)
        let names: [Int] = content.rooms.map { place(of: $0) }
        let people: Int = Self.place(of: content.teachers, by: content.teachers, &teachers, &values.teachers)
        return [subject, people, Self.place(of: content.rooms, by: names, &rooms, &values.rooms)]
    }

    private mutating func place(of text: String) -> Int { Self.place(of: text, by: Array(text.utf8), &texts, &values.texts) }

    private static func place<Key: Hashable, Value>(of value: Value, by key: Key, _ known: inout [Key: Int], _ all: inout [Value]) -> Int {
        if let place = known[key] { return place }
        known[key] = all.count
        all.append(value)
        return all.count - 1
    }

    private static func usualID(of group: UUID, at place: LessonChange.Place) -> UUID {
        LessonKey(classID: group, day: place.day, number: place.number).lessonID
    }

    /// Returns an even number for a day from the epoch on, and an odd one for an earlier day.
    private static func number(of day: Day) -> Int {
        let offset: Int = day.daysSince1970 - epoch
        return offset >= 0 ? 2 * offset : -2 * offset - 1
    }

    private static func day(numbered number: Int) -> Day {
        let offset: Int = number.isMultiple(of: 2) ? number / 2 : -(number + 1) / 2
        return Day(daysSince1970: epoch + offset)
    }

    private static func append(_ numbers: [Int], to bytes: inout [UInt8]) {
        for number in numbers {
            var rest: UInt = UInt(bitPattern: number)
            while rest >= 0x80 {
                bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
                rest >>= 7
            }
            bytes.append(UInt8(rest))
        }
    }

    private static func append(_ id: UUID, to bytes: inout [UInt8]) { withUnsafeBytes(of: id.uuid) { bytes.append(contentsOf: $0) } }

    // MARK: - Unpacking

    /// Reads rows in the order in which they were appended.
    struct Reader {
        private let bytes: [UInt8]
        private let values: Values
        private var offset: Int = 0

        init(_ bytes: [UInt8], _ values: Values) {
            self.bytes = bytes
            self.values = values
        }

        var isAtEnd: Bool { offset == bytes.count }

        mutating func line() -> (place: Int, line: TimetableLine) {
            let place: Int = number()
            let taught: LessonChange.Content = content()
            let lineID: UUID = id()
            let group: UUID = value(among: values.groups)
            let weekday: Int = number()
            let hour: Int = number()
            let weeks: WeekMask = value(among: values.weeks)
            let line: TimetableLine = TimetableLine(
                id: lineID, group: group, weekday: weekday, number: hour, subject: taught.subject, rooms: taught.rooms,
                teachers: taught.teachers, weeks: weeks, from: optionalDay(), until: optionalDay())
            return (place, line)
        }

        mutating func change() -> LessonChange {
            let flags: Int = number()
            func has(_ flag: Flag) -> Bool { flags & flag.bit != 0 }
            let group: UUID = value(among: values.groups)
            let held: LessonChange.Place = place()
            let home: LessonChange.Place? = has(.home) ? place() : nil
            let lesson: UUID = has(.ownID) ? id() : PackedRows.usualID(of: group, at: home ?? held)
            let was: LessonChange.Content? = has(.was) ? content() : nil
            var change: LessonChange = LessonChange(
                lesson: lesson, group: group, home: home, held: held, isCancelled: has(.cancelled), was: was, now: content())
            if has(.joined) { change.joined = id() }
            if has(.remark) { change.remark = value(among: values.texts) }
            for _ in 0..<number() { change.reliefs.append(LessonChange.Relief(substitute: id(), successor: id())) }
            return change
        }

        private mutating func content() -> LessonChange.Content {
            LessonChange.Content(
                subject: value(among: values.texts), teachers: value(among: values.teachers), rooms: value(among: values.rooms))
        }

        private mutating func value<Value>(among all: [Value]) -> Value { all[number()] }

        private mutating func place() -> LessonChange.Place {
            LessonChange.Place(day: PackedRows.day(numbered: number()), number: number())
        }

        private mutating func optionalDay() -> Day? {
            let stored: Int = number()
            return stored == 0 ? nil : PackedRows.day(numbered: stored - 1)
        }

        private mutating func id() -> UUID {
            let start: Int = offset
            offset += MemoryLayout<uuid_t>.size
            return UUID(uuid: bytes.withUnsafeBytes { $0.loadUnaligned(fromByteOffset: start, as: uuid_t.self) })
        }

        private mutating func number() -> Int {
            var found: UInt = 0
            var shift: UInt = 0
            while true {
                let byte: UInt8 = bytes[offset]
                offset += 1
                found |= UInt(byte & 0x7f) << shift
                if byte < 0x80 { return Int(bitPattern: found) }
                shift += 7
            }
        }
    }
}
