import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Alerts the readers who chose so of homework for the next school day that comes after their daily digest.
///
/// It is created before a batch of events is stored and compares each child's list afterwards, so a repeated event or a new topic
/// alerts nobody.
struct NewsOfHomework {
    /// An event that may have changed a subject's homework.
    struct Change {
        let id: UUID
        let version: Int64
        let subject: String
    }

    /// The children of one school whose readers await the alert.
    private struct Watched {
        let children: [ChildRecord]
        let zone: SchoolZone
        let readers: Set<UUID>
        /// The children without lessons today, all of whose readers await it.
        let free: [UUID]
        let before: [UUID: WhatComes.SchoolDay]
    }

    private let changes: [Change]
    private let now: Date
    private var watched: [Watched] = []

    /// Reads the present lists. Unless somebody has chosen the alert for one of the pupils, this takes one statement.
    ///
    /// - Parameter changes: the events that are not history.
    init(_ changes: [Change], for pupils: [UUID], at now: Date, in tx: borrowing Transaction) throws {
        self.changes = changes
        self.now = now
        guard !changes.isEmpty, !pupils.isEmpty else { return }
        let chosen: [(UUID, UUID)] = try tx.rows(
            """
            select distinct person_id, child_id from alert_choice
            where child_id = any(\(pupils)) and kind = \(AlertKind.homework.rawValue) and is_on
            """, as: UUID.self, UUID.self)
        guard !chosen.isEmpty else { return }
        let all: [ChildRecord] = try Directory.children(chosen.map(\.1).withoutRepeats, in: tx)
        for (school, own) in Dictionary(grouping: all, by: \.schoolID) {
            let zone: SchoolZone = try Directory.zone(of: school, in: tx)
            let people: [UUID] = chosen.filter { _, child in own.contains { $0.id == child } }.map(\.0).withoutRepeats
            let past: Set<UUID> = try Self.pastTheirDigest(people, at: now, zone, in: tx)
            let calendar: SchoolDays = try Directory.schoolDays(of: school, in: tx)
            // A day without lessons may bring no digest, so the one of the last school day counts.
            let free: [UUID] = own.filter { !calendar.isSchoolDay(zone.day(of: now), for: $0.classID) }.map(\.id)
            let children: [ChildRecord] = own.filter { child in
                free.contains(child.id) || chosen.contains { $1 == child.id && past.contains($0) }
            }
            guard !children.isEmpty else { continue }
            let before: [UUID: WhatComes.SchoolDay] = try Self.nextDays(of: children, after: zone.day(of: now), in: tx)
            watched.append(Watched(children: children, zone: zone, readers: past, free: free, before: before))
        }
    }

    /// Returns those whose daily digest of today is written, and from 17:00 those who get none.
    private static func pastTheirDigest(
        _ people: [UUID], at now: Date, _ zone: SchoolZone, in tx: borrowing Transaction
    ) throws -> Set<UUID> {
        let written: [UUID] = try tx.rows(
            """
            select person_id from digest
            where person_id = any(\(people)) and rhythm = \(DigestKind.daily.rawValue) and day = \(zone.day(of: now))
            """, as: UUID.self)
        guard zone.timeOfDay(of: now) >= WhatComes.evening else { return Set(written) }
        let declined: [UUID] = try tx.rows(
            "select person_id from letter_choice where person_id = any(\(people)) and rhythm <> \(Rhythm.daily.rawValue)", as: UUID.self)
        return try Set(people).subtracting(AlertChannel.email.reached(people, in: tx)).union(written + declined)
    }

    private static func nextDays(
        of children: [ChildRecord], after today: Day, in tx: borrowing Transaction
    ) throws -> [UUID: WhatComes.SchoolDay] {
        let material: LessonMaterial = try LessonMaterial(of: children, on: today, in: tx)
        return children.reduce(into: [:]) { days, child in
            days[child.id] = WhatComes(child, for: Sharing(guardianWith: [.diary]), ConnectedModules([]), from: material).nextDay
        }
    }

    /// Plans an alert for each subject whose line has changed. Call it after the events have been stored.
    func tell(in tx: borrowing Transaction) throws {
        for school in watched {
            let today: Day = school.zone.day(of: now)
            let after: [UUID: WhatComes.SchoolDay] = try Self.nextDays(of: school.children, after: today, in: tx)
            let earlier: [Notice] = try Notice.of(school.children.map(\.id), kind: .lesson, since: today - 1, in: tx)
            var news: [Notice] = []
            var outdated: [Notice] = []
            for child in school.children {
                guard let next = after[child.id] else { continue }
                for (subject, own) in Dictionary(grouping: changes, by: \.subject) {
                    let line: HomeworkLine? = next.line(of: subject)
                    guard line != school.before[child.id]?.line(of: subject) else { continue }
                    // An alert that still waits must not tell the text of before.
                    outdated += earlier.filter { $0.childID == child.id && !$0.isEnded && $0.lateHomework?.subject == subject }
                    guard let line, line != .notWritten else { continue }
                    let homework: LateHomework = LateHomework(
                        subject: subject, text: line.task, due: next.day, staleAt: school.zone.date(next.day, next.begins ?? .midnight))
                    news.append(notice(of: homework, for: child, on: today, causedBy: own))
                }
            }
            // Stored as old, a notice neither starts a digest nor makes one wait.
            try Notice.tell(outdated.map { $0.ended(isOld: true) } + news.map(\.asOld), in: tx)
            try PlanAlerts.plan(news, at: now, in: tx) { notice, person, _ in
                school.readers.contains(person) || school.free.contains(notice.childID)
            }
        }
    }

    private func notice(of homework: LateHomework, for child: ChildRecord, on today: Day, causedBy events: [Change]) -> Notice {
        let cause: String = events.map { "\($0.id.text) \($0.version)" }.sorted().joined(separator: " ")
        return Notice(
            id: .derived(from: child.id, "homework \(cause)"), childID: child.id, schoolID: child.schoolID, day: today, at: now,
            audience: .family, topic: .diary, facts: .lateHomework(homework), version: 1)
    }
}

extension WhatComes.SchoolDay {
    fileprivate func line(of subject: String) -> HomeworkLine? { subjects.first { $0.subject == subject }?.state }
}

extension Notice {
    fileprivate var asOld: Notice {
        var notice: Notice = self
        notice.isOld = true
        return notice
    }
}
