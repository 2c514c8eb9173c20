import Directory
import Events
import Foundation
import Kernel
import Web

/// Where the pupils of a class are at a time, counted as the page of the class counts them.
struct ClassPresence: Sendable {
    let record: ClassRecord
    /// The number of pupils present; once their shift is over, it includes everybody who came.
    private(set) var here = 0
    /// The number of pupils who came today, wherever they are now.
    private(set) var came: Int = 0
    /// The number of pupils who are at school now, in their shift or outside it.
    private(set) var inside: Int = 0
    /// The pupils who left, or whose own day is over, while their shift's lessons go on.
    private(set) var gone: [ChildRecord] = []
    /// The pupils of whom neither a gate, a teacher nor a note says anything.
    private(set) var unheard: [ChildRecord] = []
    private(set) var excused: [ChildRecord] = []
    private(set) var missing: [ChildRecord] = []
    /// The pupils who count as present or have gone out, and whose day has a discrepancy (BY-08).
    private(set) var unclear: [ChildRecord] = []
    /// The pupils who are not expected at school and have not come. They are not among ``all``.
    private(set) var atHome: [ChildRecord] = []
    /// The number of pupils whose shift is still to come. They are not among ``all``.
    private(set) var ofOtherShift: Int = 0
    private(set) var ill = 0
    /// The number of the class's pupils, wherever they are.
    let size: Int
    /// Whether the class is at home today, or has been sent there from its next school day.
    var isSentHome: Bool = false
    let gateDataMissingSince: Date?
    let isTaught: Bool
    var shift: Int = 1
    /// Whether the lessons of the class's shift are over.
    let isDayOver: Bool
    /// The evidence about the pupils who are among ``all``.
    private let evidence: AttendanceEvidence

    var others: Int { gone.count + unheard.count }
    var all: Int { here + others + excused.count + missing.count }
    var address: String { Routes.address("/journal/classes/{class}/today", record.id) }
    /// Whether at least three pupils and a fifth of the class are ill; a head then considers suspending its lessons.
    var isMuchIll: Bool { ill >= 3 && ill * 5 >= size }

    init(
        _ record: ClassRecord, _ pupils: [(child: ChildRecord, day: PupilDay)], at time: TimeOfDay, isDayOver: Bool = false,
        isShiftAhead: Bool = false
    ) {
        size = pupils.count
        self.record = record
        self.isDayOver = isDayOver
        gateDataMissingSince = pupils.compactMap { $0.day.gateDataMissingSince(at: time) }.min()
        isTaught = pupils.contains { $0.day.isTaught }
        evidence = AttendanceEvidence(isShiftAhead ? [] : pupils.map(\.day).filter { $0.place(at: time) != .atHome }, at: time)
        for (child, day) in pupils {
            let place: PupilDay.Place = day.place(at: time)
            let countsAsCome: Bool = isDayOver && day.hasCome(by: time)
            if countsAsCome || (place != .missing && place != .excused), day.discrepancy(at: time) != nil { unclear.append(child) }
            if case .here = place { inside += 1 }
            if place != .atHome, !isShiftAhead, day.hasCome(by: time) { came += 1 }
            switch place {
            case .atHome: atHome.append(child)
            case .here where isShiftAhead, .left where isShiftAhead, .finished where isShiftAhead, .unknown where isShiftAhead,
                .missing where isShiftAhead:
                ofOtherShift += 1
            case .here: here += 1
            case .left where isDayOver, .finished where isDayOver: here += 1
            case .left, .finished: gone.append(child)
            case .unknown: unheard.append(child)
            case .missing where countsAsCome: here += 1
            case .missing: missing.append(child)
            case .excused:
                if countsAsCome {
                    here += 1
                } else if isShiftAhead {
                    ofOtherShift += 1
                } else {
                    excused.append(child)
                }
                if day.notes.contains(where: { $0.reason == .illness }) || day.lessons.contains(where: { $0.reason == .illness }) {
                    ill += 1
                }
            }
        }
    }

    /// Returns the presence of each class that has lessons today or stays at home. The day is over when the last class's lessons are.
    static func of(_ classes: [ClassRecord], _ days: [ClassToday], _ visit: Visit) -> [ClassPresence] {
        let time = visit.zone.timeOfDay(of: visit.now)
        let byClass: [UUID: ClassToday] = Dictionary(days.map { ($0.classID, $0) }) { $1 }
        func shift(of today: ClassToday) -> Int { today.timetable.schoolDays.shift(of: today.classID, on: visit.today) }
        let hours: [Int: (starts: TimeOfDay, ends: TimeOfDay)] = Dictionary(grouping: days, by: shift).compactMapValues { classes in
            let lessons: [SchoolTimetable.Bell] = classes.flatMap(Self.hours)
            guard let starts = lessons.map(\.starts).min(), let ends = lessons.map(\.ends).max() else { return nil }
            return (starts, ends)
        }
        let ends: [Int: TimeOfDay] = Dictionary(grouping: days, by: shift).compactMapValues { classes in
            classes.flatMap(\.pupils).compactMap(\.day.lessonsEndAt).max()
        }
        // A shift is ahead while it has not begun and an earlier one is still to end.
        let current: TimeOfDay = max(time, hours.values.filter { time < $0.ends }.map(\.starts).min() ?? time)
        return classes.compactMap { record in
            guard let today = byClass[record.id] else { return nil }
            let own: (starts: TimeOfDay, ends: TimeOfDay)? = hours[shift(of: today)]
            var presence: ClassPresence = ClassPresence(
                record, today.pupils, at: time, isDayOver: (ends[shift(of: today)] ?? ends.values.max() ?? time) <= time,
                isShiftAhead: own.map { current < $0.starts } ?? false)
            presence.shift = shift(of: today)
            presence.isSentHome = isSentHome(record.id, on: visit.today, today.timetable.schoolDays)
            return presence.isTaught || !presence.atHome.isEmpty ? presence : nil
        }
    }

    /// Returns the times of a class's lessons; without a timetable, those of its whole day, if the bells say.
    private static func hours(of today: ClassToday) -> [SchoolTimetable.Bell] {
        today.pupils.flatMap { _, day in
            day.unlistedHours.map { [$0] } ?? day.lessons.map { SchoolTimetable.Bell(starts: $0.starts, ends: $0.ends) }
        }
    }

    private static func isSentHome(_ schoolClass: UUID, on today: Day, _ calendar: SchoolDays) -> Bool {
        let next: Day = (today + 1...today + 7).first { calendar.isSchoolDay($0, for: schoolClass) } ?? today + 7
        return (today...next).contains { day in
            calendar.learningDay(day, of: schoolClass).homePeriod.map { $0.kind != .mayStayHome } ?? false
        }
    }

    /// Whether the attendance of some classes, taken together, is unknown.
    static func lackData(_ classes: [ClassPresence]) -> Bool {
        !AttendanceEvidence(joining: classes.map(\.evidence)).isKnown
    }

    /// Returns «24 из 26» for some classes, «нет данных» if that is unknown, or where their pupils are if none of them is counted.
    static func share(of classes: [ClassPresence], _ visit: Visit) -> String {
        let all: Int = classes.map(\.all).reduce(0, +)
        if all == 0, let ahead = classes.first(where: { $0.ofOtherShift > 0 }) { return visit.tr("Shift %@", ahead.shift) }
        if all == 0, classes.contains(where: { !$0.atHome.isEmpty }) { return visit.tr("at home") }
        if lackData(classes) { return visit.tr("no data") }
        return visit.tr("%@ of %@", classes.map(\.here).reduce(0, +), all)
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
    /// Each shift's attendance of the day, in a sentence; nil unless several shifts have lessons.
    let shifts: [String]?
    /// The number of pupils who are at school now, of whichever shift; nil unless several shifts have lessons.
    let inside: Int?
    /// Whether it tells who came today, not who is here now.
    let isDayOver: Bool
    /// The pupils who are present, and those who came to a shift that is over.
    let here: Int
    let all: Int
    let excused: Int
    let missing: Int
    /// The number of pupils who have gone home or whose whereabouts are unknown; nil for none.
    let others: Int?
    /// The number of pupils who are not expected at school today; nil for none.
    let atHome: Int?
    /// The number of pupils whose shift is still to come; nil for none.
    let ofOtherShift: Int?
    let alarm: String?
    /// Since when the turnstiles' data of some building are missing; nil if none are.
    let gateGap: String?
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
        isDayOver = classes.allSatisfy(\.isDayOver)
        let home: Int = sum(classes, \.atHome.count)
        let shifted: Int = sum(classes, \.ofOtherShift)
        atHome = home == 0 ? nil : home
        ofOtherShift = shifted == 0 ? nil : shifted
        let lacksData: Bool = ClassPresence.lackData(classes)
        let known: String = isDayOver ? visit.tr("Came today: %@ of %@", here, all) : visit.tr("In school: %@ of %@", here, all)
        let unknown: String = isDayOver ? visit.tr("Who came today: no data") : visit.tr("In school now: no data")
        let count: String = lacksData ? unknown : known
        let byShift: [Int: [ClassPresence]] = Dictionary(grouping: classes.filter { $0.all + $0.ofOtherShift > 0 }, by: \.shift)
        if byShift.count > 1 {
            let present: Int = sum(classes, \.inside)
            inside = present
            heading = isDayOver || lacksData && present == 0 ? count : visit.tr("In school now: %@", present)
            shifts = byShift.sorted { $0.key < $1.key }.map { shift, some in
                let due: Int = sum(some, \.all)
                if due == 0 { return visit.tr("Shift %@ has not begun", shift) }
                if ClassPresence.lackData(some) { return visit.tr("Shift %@: no data", shift) }
                return visit.tr("Shift %@: %@ of %@ came", shift, sum(some, \.came), due)
            }
        } else {
            (inside, shifts) = (nil, nil)
            heading = all == 0 && shifted == 0 ? visit.tr("Everybody is at home") : count
        }
        alarm = missing == 0 ? nil : visit.trn(missing, "%d has not come, without a reason", "%d have not come, without a reason")
        gateGap = classes.compactMap(\.gateDataMissingSince).min().map { GateCoverage.words(missingSince: $0, visit) }
        let most = classes.map(\.missing.count).max() ?? 0
        let first = classes.filter { $0.missing.count == most }
        worst = most > 1 && first.count == 1 ? visit.tr("%@ of them in %@", most, first[0].record.name.text) : nil
        address = AbsentPupilsPage.address(school)
        let largest = classes.map(\.all).max() ?? 0
        grades = Dictionary(grouping: classes, by: \.record.name.grade).sorted { $0.key < $1.key }.map { grade, some in
            let share = ClassPresence.share(of: some, visit)
            return Grade(
                title: visit.tr("Gr. %@", grade), share: share,
                label: visit.tr(
                    "Grade %@: %@; away with a reason: %@, without: %@", grade, share, sum(some, \.excused.count),
                    sum(some, \.missing.count)), address: AbsentPupilsPage.address(school, grade: grade),
                seats: SeatDrawing(some, largest: largest))
        }
    }
}
