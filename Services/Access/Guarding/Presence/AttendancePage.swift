import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What a family sees of one child's doors today.
struct ChildToday: Encodable, Sendable, Equatable {
    struct Pass: Encodable, Sendable, Equatable {
        let time: String
        let what: String
        let repaired: String?
    }

    let id: UUID
    let name: String
    let className: String
    let accent: String
    /// «в школе с 8:09», «вышла в 12:31», «вход не отмечен».
    let state: String
    let passages: [Pass]
    /// The family may have been told of a passage that the guard has taken back since.
    let takenBack: [String]
    let liveAddress: String
    /// The address of the pupil's page, for staff who may open it.
    var pupilPage: String?
}

extension ChildToday {
    init(of child: UUID, for visit: Visit, _ database: Database) async throws {
        let today = visit.today
        let (record, passages, learning, gateless, gap, page) = try await database.read(keepingPlans: true) { tx in
            guard let record = try Directory.child(child, in: tx) else { throw Problem.notFound }
            let passages: [Passage] = try Passage.withTakenBack(of: [child], on: [today], in: tx)
            let unseen: [ChildRecord] = passages.allSatisfy(\.isEnded) ? [record] : []
            let days: [UUID: [Day: LearningDay]] = try AttendanceMonth.learningDays(of: unseen, among: [today], in: tx)
            let gap: Date? = try GateGaps.of([record], at: visit.now, in: tx)[child]
            let page: String? = try Self.pupilPage(of: child, visit, in: tx)
            return (record, passages, days[child]?[today], try Self.withoutGate(among: unseen, in: tx), gap, page)
        }
        self.init(record, passages, learning, hasGate: gateless.isEmpty, gap: gap, for: visit)
        pupilPage = page
    }

    /// Returns the address of the pupil's page. It costs a family no statement.
    static func pupilPage(of child: UUID, _ visit: Visit, in tx: borrowing Transaction) throws -> String? {
        guard !visit.viewer.isPupil, visit.chosenChild != child else { return nil }
        return try StaffLinks(visit, pupils: [child], in: tx).pupil(child)
    }

    /// Returns those of the children who learn in one of a school's several buildings that has no gate.
    static func withoutGate(among children: [ChildRecord], in tx: borrowing Transaction) throws -> Set<UUID> {
        var found: Set<UUID> = []
        for child in children {
            guard let school = try Directory.school(child.schoolID, in: tx), !school.buildings.isEmpty else { continue }
            let watched: [UUID] = try Device.gates(of: school.id, in: tx).map { school.buildingID(named: $0.buildingID) }
            if !watched.contains(school.buildingID(of: child)) { found.insert(child.id) }
        }
        return found
    }

    /// - Parameter gap: since when the data of his building's gates are missing.
    init(_ child: ChildRecord, _ all: [Passage], _ learning: LearningDay?, hasGate: Bool, gap: Date?, for visit: Visit) {
        let passages = all.filter { !$0.isEnded }
        takenBack = all.filter(\.isEnded).map {
            guard !$0.isTimeUnknown else { return visit.tr("The guard cancelled a passage whose time is unknown.") }
            let time = visit.format.time($0.occurredAt)
            return $0.direction == .left
                ? visit.tr("The guard cancelled the exit at %@.", time) : visit.tr("The guard cancelled the entry at %@.", time)
        }
        let isGirl = child.gender == .female
        func said(_ passage: Passage) -> String {
            let entered = isGirl ? visit.tr("She came in (%@)", passage.place) : visit.tr("He came in (%@)", passage.place)
            let left = isGirl ? visit.tr("She went out (%@)", passage.place) : visit.tr("He went out (%@)", passage.place)
            return passage.direction == .left ? left : entered
        }
        func missing(since moment: Date) -> String {
            let day: Day = visit.zone.day(of: moment)
            return visit.tr("no turnstile data since %@", day == visit.today ? visit.format.time(moment) : visit.format.date(day))
        }
        let last = passages.last
        switch last?.direction {
        case .some(let direction) where last?.isTimeUnknown == true:
            let left: String = isGirl ? visit.tr("she left, time unknown") : visit.tr("he left, time unknown")
            let known: String = direction == .left ? left : visit.tr("at school, time of entry unknown")
            state = gap.map { "\(known), \(missing(since: $0))" } ?? known
        case .entered:
            let since = passages.last { $0.direction == .entered }?.occurredAt ?? visit.now
            let time: String = visit.format.time(since)
            state = gap.map { visit.tr("entered at %@, %@", time, missing(since: max($0, since))) } ?? visit.tr("at school since %@", time)
        case .left:
            let at: Date = last?.occurredAt ?? visit.now
            let left: String = isGirl ? visit.tr("she left at %@", visit.format.time(at)) : visit.tr("he left at %@", visit.format.time(at))
            state = gap.map { "\(left), \(missing(since: max($0, at)))" } ?? left
        case nil:
            if let reason = learning.flatMap(visit.reasonToStayHome(on:)) {
                state = visit.tr("today: %@", reason)
            } else if !hasGate {
                state = visit.tr("the building has no turnstile")
            } else if let gap {
                state = missing(since: gap)
            } else {
                // A lost link takes minutes to notice, so the page says only what is recorded.
                state = visit.tr("no entry is recorded")
            }
        }
        id = child.id
        name = child.name?.given ?? child.pupilCode
        className = child.className?.description ?? ""
        accent = child.accent.rawValue
        let inferred: String = visit.tr("the turnstile gave no exact time or did not tell entry from exit, so the system worked it out")
        self.passages = passages.reversed().map {
            Pass(
                time: $0.isTimeUnknown ? "—" : visit.format.time($0.occurredAt), what: said($0),
                repaired: $0.isTimeUnknown
                    ? visit.tr("time unknown") : $0.isCorrected ? visit.tr("corrected by the guard") : $0.isRepaired ? inferred : nil)
        }
        liveAddress = Routes.address("/access/children/{child}/attendance/live", child.id)
    }
}

/// «Посещаемость»: when the child came and went (AX-01), today live, week by week, and the month.
struct AttendancePage: Page {
    struct DayRow: Encodable, Sendable, Equatable {
        let day: String
        /// «Пн 16».
        let shortDay: String
        let entered: String
        let left: String
        let inside: String
        /// Why the time is not whole.
        let note: String?
    }

    struct Kid: Encodable, Sendable, Equatable {
        let today: ChildToday
        let days: [DayRow]
        /// The time of the week's days together; nil for a single day.
        let weekSum: String?
        let month: AttendanceMonth
        /// Where Journal shows the week's notes of absence; nil for the pupil, who does not read them.
        let notesPath: String?
        /// Where the school asks him for a permission to leave early.
        var earlyLeave: EarlyLeaveLink?
    }

    static let template = "attendance/show"
    let title: String
    let section = "attendance"
    let weeks: Pager
    let kids: [Kid]
    let isEmpty: Bool
    /// Where the child is now is said in the present week alone.
    let isPresentWeek: Bool
}

extension AttendancePage {
    private static let week = Input.day("week")
    static let query: any Inputs = week.and(AttendanceMonth.asked)

    private static func records(of children: [UUID]?, _ visit: Visit, in tx: borrowing Transaction) throws -> [ChildRecord] {
        if let children { return try Directory.children(children, in: tx) }
        if visit.viewer.isPupil { return try Directory.children([visit.viewer.personID], in: tx) }
        return try Directory.children(of: visit.viewer, .seeAttendance, at: visit.now, in: tx)
    }

    /// - Parameter children: whose; nil for all own ones.
    init(for visit: Visit, children: [UUID]?, _ database: Database) async throws {
        let today = visit.today
        let monday = (visit.query(Self.week) ?? today).monday
        let asked = visit.query(AttendanceMonth.asked)
        let month = asked ?? Month(of: monday < today.monday ? monday + 3 : today)
        // With the days on either side, for a stay may reach over midnight.
        let shown = [month.first...month.last, monday...(monday + 6), today...today].flatMap { ($0.lowerBound - 1)...($0.upperBound + 1) }
        let (records, passages, learning, gateless, gaps, earlyLeave, page) = try await database.read(keepingPlans: true) { tx in
            let records: [ChildRecord] = try Attending.asBegun(Self.records(of: children, visit, in: tx), on: today, in: tx)
                .filter { !$0.hasLeft }
            let passages = try Passage.withTakenBack(of: records.map(\.id), on: Set(shown).sorted(), in: tx)
            let learning = try AttendanceMonth.learningDays(of: records, among: month.days + [today], in: tx)
            let unseen: [ChildRecord] = records.filter { child in
                !passages.contains { $0.personID == child.id && $0.day == today && !$0.isEnded }
            }
            let gateless: Set<UUID> = try ChildToday.withoutGate(among: unseen, in: tx)
            let gaps: [UUID: Date] = try GateGaps.of(records, at: visit.now, in: tx)
            let page: String? = if let child = children?.first { try ChildToday.pupilPage(of: child, visit, in: tx) } else { nil }
            return (records, passages, learning, gateless, gaps, try EarlyLeaveLink.of(records, for: visit, in: tx), page)
        }
        func address(week: Day?, month: Month?, _ fragment: String?) -> String {
            let query: KeyValuePairs<String, (any AddressValue)?> = ["week": week, "month": month?.iso]
            guard let child = children?.first else { return Routes.address("/access/attendance", query: query, fragment: fragment) }
            return Routes.address("/access/children/{child}/attendance", child, query: query, fragment: fragment)
        }
        func week(_ monday: Day) -> String { address(week: monday, month: nil, nil) }
        title = visit.tr("Attendance")
        weeks = Pager(
            visit.tr("Week"), visit.format.days(monday, monday + 6), before: week(monday - 7), visit.tr("The week before"),
            after: monday + 7 <= today ? week(monday + 7) : nil, visit.tr("The week after"))
        kids = records.map { child in
            let all = passages.filter { $0.personID == child.id }
            let own = all.filter { !$0.isEnded }
            let zones = Dictionary(own.map { ($0.schoolID, visit.zone) }, uniquingKeysWith: { first, _ in first })
            let times = TimeAtSchool.byDay(own, WayThrough(zones: zones), at: visit.now)
            let ofWeek = (monday...(monday + 6)).compactMap { times[$0] }
            let weekSum = visit.duration(ofWeek.map(\.minutes).reduce(0, +), isAtLeast: ofWeek.contains(where: \.isIncomplete))
            let days = (0..<7).compactMap { offset -> DayRow? in
                let day = monday + offset
                let events = own.filter { $0.day == day }
                guard !events.isEmpty else { return nil }
                let time = times[day] ?? TimeAtSchool()
                let entered = events.first { $0.direction == .entered }
                let left = events.last?.direction == .left ? events.last : time.leftAfterMidnight
                return DayRow(
                    day: visit.format.longDate(day), shortDay: "\(visit.shortWeekdays[offset]) \(day.day)",
                    entered: visit.cell(for: entered), left: visit.cell(for: left),
                    inside: visit.duration(time.minutes), note: visit.note(on: time))
            }
            var head: ChildToday = ChildToday(
                child, all.filter { $0.day == today }, learning[child.id]?[today], hasGate: !gateless.contains(child.id),
                gap: gaps[child.id], for: visit)
            if child.id == children?.first { head.pupilPage = page }
            return Kid(
                today: head,
                days: days.reversed(),
                weekSum: days.count > 1 && !weekSum.isEmpty ? weekSum : nil,
                month: AttendanceMonth(
                    month, of: child, times, learningDays: learning[child.id] ?? [:], isOpen: asked != nil || records.count == 1,
                    for: visit, address: address),
                notesPath: visit.viewer.isPupil
                    ? nil : Routes.address("/journal/children/{child}/absence-in-short", child.id, query: ["week": monday]),
                earlyLeave: earlyLeave[child.id])
        }
        isEmpty = records.isEmpty
        isPresentWeek = monday == today.monday
    }
}

extension Visit {
    /// Returns a passage's time for the week's table.
    fileprivate func cell(for passage: Passage?) -> String {
        passage.map { $0.isTimeUnknown ? tr("time unknown") : format.time($0.occurredAt) } ?? "—"
    }
}
