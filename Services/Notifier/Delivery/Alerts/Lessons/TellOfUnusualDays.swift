import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// The scheduled job that tells families of changed bells, holidays and the first day back on the evening before.
///
/// What the school decides later than that is told at once, and so is the end of anything that was told.
struct TellOfUnusualDays: ScheduledJob {
    static let name = "unusual days"

    /// A school, with what it was when it was last looked at.
    private struct School: Sendable {
        let id: UUID
        let zone: SchoolZone
        /// Of its hours and its calendar together: a day off is in both, and they come in either order.
        let version: Int64
        let hasChangedBells: Bool
        let told: String?
    }

    let context: JobContext
    var pause: Duration { .seconds(60) }

    /// - Returns: how many notices were written.
    @discardableResult
    func round(at now: Date) async throws -> Int {
        let schools: [School] = try await database.read { tx in
            // Half of a school's calendar would read like holidays that were called off, or newly set.
            if try tx.first("select \(NeededState.isFetching)", as: Bool.self) ?? false { return [] }
            let zones: [UUID: SchoolZone] = Dictionary(try Directory.schools(in: tx).map { ($0.id, $0.zone) }) { $1 }
            let day: Day = SchoolZone.moscow.day(of: now)
            return try tx.rows(
                """
                select school_id, hours.version + coalesce((calendar.days ->> 'version')::bigint, 0), exists (
                    select from jsonb_array_elements(changed_bells) as bells
                    where (bells ->> 'day')::date between \(day - 1) and \(day + 2)), state
                from school_hours as hours left join unusual_days_told using (school_id)
                    left join \(Directory.calendars) calendar using (school_id)
                order by school_id
                """, as: UUID.self, Int64.self, Bool.self, String?.self
            ).compactMap { id, version, hasBells, told in
                zones[id].map { School(id: id, zone: $0, version: version, hasChangedBells: hasBells, told: told) }
            }
        }
        let due: [School] = schools.filter { $0.hasChangedBells || $0.told != Self.state(of: $0, at: now) }
        return try await Round.shareSchools(due, id: \.id, in: database) { school in
            try await database.transaction { try Self.tell(school, at: now, in: $0) }
        }
    }

    private static func state(of school: School, at now: Date) -> String {
        "\(school.zone.day(of: now).iso) \(school.zone.timeOfDay(of: now) >= WhatComes.evening) \(school.version)"
    }

    private static func tell(_ school: School, at now: Date, in tx: borrowing Transaction) throws -> Int {
        let today: Day = school.zone.day(of: now)
        var state: String = state(of: school, at: now)
        if school.hasChangedBells {
            // The hours of a short day come with its lessons.
            let classes: [UUID] = try Directory.classes(ofSchool: school.id, in: tx).map(\.id)
            let versions: [Int64] = try tx.rows(
                "select version from class_day where class_id = any(\(classes)) and day between \(today) and \(today + 1)",
                as: Int64.self)
            state += " \(versions.reduce(0, &+))"
        }
        // The row's lock keeps a second copy out until this one has committed.
        let changed: Int = try tx.execute(
            """
            insert into unusual_days_told as known (school_id, state) values (\(school.id), \(state))
            on conflict (school_id) do update set state = excluded.state where known.state <> excluded.state
            """)
        guard changed > 0 else { return 0 }
        let pupils: [ChildRecord] = try Directory.pupils(ofSchool: school.id, in: tx).filter { !$0.hasLeft }
        guard !pupils.isEmpty else { return 0 }
        let material = try LessonMaterial(of: pupils, on: today, in: tx)
        let earlier: [UUID: [Notice]] = Dictionary(
            grouping: try Notice.of(pupils.map(\.id), kind: .unusualDay, since: today - 2 * WhatComes.reach, in: tx),
            by: \.childID)
        let time: TimeOfDay = school.zone.timeOfDay(of: now)
        let notices: [Notice] = pupils.flatMap { child in
            NewsOfUnusualDays(child: child, material: material, time: time, now: now).notices(after: earlier[child.id] ?? [])
        }
        guard !notices.isEmpty else { return 0 }
        try Notice.tell(notices, in: tx)
        let awaiting: Set<UUID> = try awaitingLetters(about: notices.map(\.childID), on: today, at: time, in: tx)
        try PlanAlerts.plan(notices, at: now, in: tx) { notice, person, channel in
            guard channel == .email, case .unusualDay(let unusual) = notice.facts else { return true }
            return !awaiting.contains(person) || unusual.day == today || unusual.isCalledOff
        }
        return notices.count { !$0.isEnded }
    }

    /// The guardians whose daily letter is still to come today: it tells what comes, so no second letter does.
    private static func awaitingLetters(
        about children: [UUID], on today: Day, at time: TimeOfDay, in tx: borrowing Transaction
    ) throws -> Set<UUID> {
        let people: Set<UUID> = Set(try Directory.grants(about: Array(Set(children)), on: today, in: tx).map(\.guardianID))
        let chosen: [(UUID, LetterChoice)] = try tx.records(
            """
            select person_id, rhythm, with_weekly, send_at::text as send_at, weekday from letter_choice
            where person_id = any(\(Array(people)))
            """
        ) { row in try (row["person_id"], LetterChoice(row: row)) }
        let choices: [UUID: LetterChoice] = Dictionary(chosen) { $1 }
        return people.filter { person in
            let choice: LetterChoice = choices[person] ?? .unchosen
            return [.daily, .both].contains(choice.rhythm) && time < choice.sendAt
        }
    }
}
