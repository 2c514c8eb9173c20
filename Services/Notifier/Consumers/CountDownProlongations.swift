import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service

/// The scheduled job that reminds parents of a prolonged contract on days 1, 4 and 6 (BY-20).
///
/// Such a contract takes effect by itself unless the family refuses it within seven days (SE-17). Where holidays lengthen
/// that time, the later two reminders keep their distance from its end.
struct CountDownProlongations: ScheduledJob {
    static let name = "prolonged contracts"
    static let steps = [1, 4, 6]
    /// How far back a prolongation may still be open: the New Year holidays make its week up to 18 days long.
    private static let daysOpen = 21
    /// The earliest hour for reminders: not at night, and in time for that day's digest.
    private static let firstHour = 9
    /// How many contracts one transaction takes. Each may plan an alert for every parent and channel.
    private static let portion: Int = 500

    let context: JobContext
    var pause: Duration { .seconds(900) }

    /// - Returns: of how many contracts parents were reminded.
    @discardableResult
    func round(at now: Date) async throws -> Int {
        let due: SQL = "select child_id from notice where \(StoredFacts.isProlongation) and not ended"
        return try await Round.together("pupil", due: due, in: database) { try await remind(of: $0, at: now) }
    }

    private func remind(of pupils: ItemFilter, at now: Date) async throws -> Int {
        let first: Day = SchoolZone.moscow.day(of: now) - Self.daysOpen
        let ids: [UUID] = try await database.read { try Notice.prolongations(of: pupils, since: first, in: $0) }
        var count: Int = 0
        for start in stride(from: 0, to: ids.count, by: Self.portion) {
            count += try await remind(about: Array(ids[start...].prefix(Self.portion)), at: now)
        }
        return count
    }

    private func remind(about prolongations: [UUID], at now: Date) async throws -> Int {
        try await database.transaction { tx in
            let waiting: [Notice] = try Notice.these(prolongations, in: tx).filter { !$0.isEnded }
            let zones = Dictionary(
                try Directory.schools(Array(Set(waiting.compactMap(\.schoolID))), in: tx).map { ($0.id, $0.zone) },
                uniquingKeysWith: { first, _ in first })
            let due = waiting.compactMap { Self.reminder(of: $0, at: now, in: $0.schoolID.flatMap { zones[$0] } ?? .moscow) }
            let known = Set(try Notice.these(due.map(\.id), in: tx).map(\.id))
            let unsent = due.filter { !known.contains($0.id) }
            let departures = try Departures(of: unsent.map(\.childID), in: tx)
            let new = unsent.filter { reminder in
                guard case .prolongationReminder(_, let until) = reminder.facts else { return true }
                return !departures.hasLeft(reminder.childID, by: until + 1)
            }
            try Notice.tell(new, in: tx)
            try PlanAlerts.plan(new, at: now, in: tx)
            return new.count
        }
    }

    /// The latest reminder that is due for a prolonged contract; nil when none is due yet, or it is too late to refuse.
    static func reminder(of told: Notice, at now: Date, in zone: SchoolZone) -> Notice? {
        let today = zone.day(of: now)
        guard case .enrolment(.prolonged, let programme, let until?) = told.facts, today <= until,
            zone.timeOfDay(of: now).hour >= firstHour
        else { return nil }
        let added: Int = max(0, told.day.days(until: until) - 7)
        let passed: Int = told.day.days(until: today)
        guard let step = steps.last(where: { ($0 == steps.first ? $0 : $0 + added) <= passed }) else { return nil }
        return Notice(
            id: id(of: told.id, step), childID: told.childID, schoolID: told.schoolID, day: today, at: now, audience: told.audience,
            topic: told.topic, facts: .prolongationReminder(programme: programme, objectionUntil: until), version: told.version)
    }

    /// Ends the reminders of contracts that the family has refused or the organisation has ended.
    static func end(after news: [Notice], in tx: borrowing Transaction) throws {
        let over = news.flatMap { one -> [UUID] in
            if case .enrolment(.prolonged, _, _) = one.facts, !one.isEnded { return [] }
            return steps.map { id(of: one.id, $0) }
        }
        guard !over.isEmpty else { return }
        try tx.execute("update notice set ended = true where id = any(\(over)) and not ended")
    }

    private static func id(of told: UUID, _ step: Int) -> UUID { .derived(from: told, "day \(step)") }
}

extension Notice {
    /// The identifiers of the notices of prolonged contracts since a day, without their reminders.
    fileprivate static func prolongations(of pupils: ItemFilter, since day: Day, in transaction: borrowing Transaction) throws -> [UUID] {
        try transaction.rows(
            """
            select id from notice where \(StoredFacts.isProlongation) and day >= \(day) and not ended and \(pupils.allows("child_id"))
            order by id
            """, as: UUID.self)
    }
}
