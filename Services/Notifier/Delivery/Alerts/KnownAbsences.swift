import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Decides whether a missed lesson is news to a reader, given the family's notes and the alerts that he got on that day.
///
/// One alert stands for all lessons that a child misses in a row. Another follows only when the child was seen in between.
struct KnownAbsences: Sendable {
    private let notes: [UUID: [AbsenceNote]]
    /// By reader, the absences of the same children and days of which he was told, and which still hold.
    private var told: [UUID: [Notice]] = [:]
    /// By notice, when the first lesson that it names began.
    private var beginnings: [UUID: Date] = [:]
    /// By child, when he entered the school, and when the lessons began that he attended.
    private var sightings: [UUID: [Date]] = [:]

    /// - Parameter waiting: the notices whose alerts wait for these readers.
    init(
        beside waiting: [Notice], for readers: [UUID], by channel: AlertChannel, _ children: [UUID: ChildRecord],
        notes: [UUID: [AbsenceNote]], at now: Date, in tx: borrowing Transaction
    ) throws {
        self.notes = notes
        let missed: [Notice] = waiting.filter(\.isMissedLesson)
        guard !missed.isEmpty else { return }
        let rows: [(reader: UUID, notice: UUID)] = try tx.rows(
            """
            select a.person_id, a.notice_id from notice n join alert a on a.notice_id = n.id
            where (n.child_id, n.day) in (select * from unnest(\(missed.map(\.childID))::uuid[], \(missed.map(\.day))::date[]))
                and n.kind = 'absence' and not n.ended and a.person_id = any(\(readers)) and a.channel = \(channel.rawValue)
                and a.state = 'told'
            """, as: UUID.self, UUID.self)
        guard !rows.isEmpty else { return }
        let earlier: [Notice] = try Notice.these(rows.map(\.notice).withoutRepeats, in: tx).filter(\.isMissedLesson)
        for row in rows { told[row.reader, default: []] += earlier.filter { $0.id == row.notice } }
        for (day, own) in Dictionary(grouping: earlier, by: \.day) {
            try read(day, of: own.map(\.childID).withoutRepeats.compactMap { children[$0] }, at: now, in: tx)
        }
    }

    private mutating func read(_ day: Day, of children: [ChildRecord], at now: Date, in tx: borrowing Transaction) throws {
        let material: LessonMaterial = try LessonMaterial(of: children, on: day, isPast: day < SchoolZone.moscow.day(of: now) - 1, in: tx)
        let all: [UUID: [Notice]] = Dictionary(grouping: try Notice.of(children.map(\.id), on: day, in: tx), by: \.childID)
        for child in children {
            let zone: SchoolZone = try Directory.zone(of: child.schoolID, in: tx)
            let own: [Notice] = all[child.id] ?? []
            let lessons: [LessonSlot] =
                material.lessons(of: child, on: day) + material.lessonsAtNewSchool(of: child) + material.clubs(of: child, on: day)
            let written: [TaughtLesson] = material.taught(to: child).filter(\.wasHeld)
            let attended: [LessonSlot] = lessons.filter { lesson in
                let isWritten: Bool = written.contains { LessonNumber.isSame($0.number, $0.subject, as: lesson.number, lesson.subject) }
                return LessonPresence(number: lesson.number, lesson, on: day, isWritten: isWritten, own, [], gateGap: nil, in: zone)
                    == .there
            }
            sightings[child.id, default: []] += attended.map { zone.date(day, $0.startsAt) } + own.filter { $0.kind == .entered }.map(\.at)
            for notice in own where notice.isMissedLesson { beginnings[notice.id] = notice.beginning(among: lessons, in: zone) }
        }
    }

    /// Returns false for a lesson that a note covers, and for one that an earlier alert stands for. Any other notice is news.
    func isNews(_ notice: Notice, to reader: UUID) -> Bool {
        guard notice.isMissedLesson else { return true }
        let own: [AbsenceNote] = notes[notice.childID] ?? []
        let isAlarming: Bool = notice.isAlarmingAbsence(despite: own)
        if !isAlarming, notice.isCovered(by: own) { return false }
        return !(told[reader] ?? []).contains { earlier in
            guard earlier.id != notice.id, earlier.childID == notice.childID, earlier.day == notice.day,
                !isAlarming || earlier.isAlarmingAbsence(despite: own)
            else { return false }
            let moments: [Date] = [earlier, notice].map { beginnings[$0.id] ?? $0.at }.sorted()
            return !(sightings[notice.childID] ?? []).contains { moments[0] < $0 && $0 < moments[1] }
        }
    }
}

extension Notice {
    fileprivate func isAlarmingAbsence(despite notes: [AbsenceNote]) -> Bool {
        isUnexplainedAbsence(despite: notes) || attendance?.isWithoutValidReason == true
    }

    /// Returns when the first missed lesson began, and the start of the day for a child who has not come at all.
    fileprivate func beginning(among lessons: [LessonSlot], in zone: SchoolZone) -> Date? {
        var missed: [LessonSlot] = lessons.filter { isAbout($0, among: lessons) }
        if case .discrepancy(_, let numbers, _) = facts {
            guard !numbers.isEmpty else { return zone.start(of: day) }
            missed = lessons.filter { numbers.contains($0.number) }
        }
        return missed.map { zone.date(day, $0.startsAt) }.min()
    }
}
