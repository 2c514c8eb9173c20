import Directory
import Foundation
import Kernel
import Postgres

/// One alarm in a building: every start that belongs to it, whichever telephone made it and whenever it arrived (BY-09).
///
/// Nothing stores which starts belong together. It follows from their times alone, so the order of their arrival cannot matter.
struct RollCall: Sendable, Equatable {
    /// One press of «Begin», perhaps made offline.
    struct Start: Sendable, Equatable {
        let id: UUID
        let beganAt: Date
        let endedAt: Date?
        let begunBy: UUID?
        var building: UUID?
        /// A later time at which it may have been pressed instead, because the phone's clock was changed offline.
        var alternativeBeganAt: Date?

        /// Returns the start at its alternative time. An end that precedes that time was misdated by as much.
        fileprivate func moved(to time: Date) -> Start {
            let end: Date? = endedAt.map { $0 < time ? $0 + time.timeIntervalSince(beganAt) : $0 }
            return Start(id: id, beganAt: time, endedAt: end, begunBy: begunBy, building: building)
        }
    }

    /// A roll call that nobody ends is over after this time, and a later start begins another.
    static let longest: TimeInterval = 2 * 3600
    /// How long before the start a person may have left and still be expected, as the alarm sounds before any press.
    static let lead: TimeInterval = 15 * 60

    /// The ID of the earliest start. The ID of any of its starts finds the roll call.
    let id: UUID
    let beganAt: Date
    private(set) var endedAt: Date?
    private(set) var starts: [UUID]
    /// The people who sent the starts, each once, the earliest first.
    private(set) var begunBy: [UUID]
    /// The building that is cleared; nil where the school had only one.
    let building: UUID?

    /// When it was ended, or when it is over by itself.
    var overAt: Date { min(endedAt ?? .distantFuture, beganAt + Self.longest) }

    /// The longest that it can run.
    var hours: Range<Date> { beganAt..<beganAt + Self.longest }

    func isRunning(at now: Date) -> Bool { endedAt == nil && now < overAt }

    /// Whether the roll call is that of one of the school's present buildings.
    func concerns(_ building: UUID, of school: SchoolRecord) -> Bool {
        self.building == nil || school.buildingID(named: self.building) == building
    }

    /// The roll calls that these starts make, oldest first. Starts in different buildings never join.
    static func merged(_ starts: [Start]) -> [RollCall] {
        Dictionary(grouping: starts, by: \.building).values.map(dated(inOneBuilding:)).flatMap(merged(inOneBuilding:))
            .sorted { ($0.beganAt, $0.id.text) < ($1.beganAt, $1.id.text) }
    }

    /// Moves each start with two possible times to the later one, if only that one falls into a roll call that others began.
    ///
    /// Starts with one possible time are asked first, because several phones may have had their clocks changed alike.
    private static func dated(inOneBuilding starts: [Start]) -> [Start] {
        guard starts.contains(where: { $0.alternativeBeganAt != nil }) else { return starts }
        let certain: [RollCall] = merged(inOneBuilding: starts.filter { $0.alternativeBeganAt == nil })
        let all: [RollCall] = merged(inOneBuilding: starts)
        return starts.map { (start: Start) -> Start in
            guard let later = start.alternativeBeganAt else { return start }
            let others: [RollCall] = all.filter { $0.starts != [start.id] }
            for calls in [certain, others] {
                if calls.contains(where: { $0.covers(start.beganAt) }) { return start }
                if calls.contains(where: { $0.covers(later) }) { return start.moved(to: later) }
            }
            return start
        }
    }

    /// Whether a press at this time would be for the same alarm.
    private func covers(_ time: Date) -> Bool { beganAt - Self.lead <= time && time < overAt }

    private static func merged(inOneBuilding starts: [Start]) -> [RollCall] {
        var calls: [RollCall] = []
        for start in starts.sorted(by: { ($0.beganAt, $0.id.text) < ($1.beganAt, $1.id.text) }) {
            guard var last = calls.last, start.beganAt < last.overAt else {
                let begunBy = [start.begunBy].compactMap(\.self)
                calls.append(
                    RollCall(
                        id: start.id, beganAt: start.beganAt, endedAt: start.endedAt, starts: [start.id], begunBy: begunBy,
                        building: start.building))
                continue
            }
            last.starts.append(start.id)
            if let person = start.begunBy, !last.begunBy.contains(person) { last.begunBy.append(person) }
            last.endedAt = [last.endedAt, start.endedAt].compactMap(\.self).min()
            calls[calls.count - 1] = last
        }
        return calls
    }

    /// Returns all of a school's stored roll calls, oldest first.
    static func all(at school: UUID, in tx: borrowing Transaction) throws -> [RollCall] {
        let starts: [Start] = try tx.records(query(at: school)) { row in
            try Start(
                id: row["id"], beganAt: row["began_at"], endedAt: row["ended_at"], begunBy: row["begun_by"], building: row["building_id"],
                alternativeBeganAt: row["alternative_began_at"])
        }
        return merged(starts)
    }

    static func query(at school: UUID) -> SQL {
        "select id, began_at, ended_at, begun_by, building_id, alternative_began_at from roll_call_start where school_id = \(school)"
    }

    /// The roll call of a start at one of these schools.
    static func find(_ start: UUID, at schools: Set<UUID>, in tx: borrowing Transaction) throws -> (school: UUID, call: RollCall)? {
        let school = try tx.first(
            "select school_id from roll_call_start where school_id = any(\(Array(schools))) and id = \(start) order by school_id limit 1",
            as: UUID.self)
        guard let school, let call = try all(at: school, in: tx).first(where: { $0.starts.contains(start) }) else { return nil }
        return (school, call)
    }

    /// The ticks that nobody has withdrawn, in the order of their arrival.
    func ticks(at school: UUID, in tx: borrowing Transaction) throws -> [RollCallTick] {
        try tx.records(
            """
            select id, person_id, typed_name, ticked_by, received_at from roll_call_tick
            where school_id = \(school) and start_id = any(\(starts)) and not is_withdrawn order by received_at, id
            """
        ) { row in
            try RollCallTick(
                id: row["id"], person: row["person_id"], typedName: row["typed_name"], tickedBy: row["ticked_by"],
                receivedAt: row["received_at"])
        }
    }
}

/// A mark in a roll call that somebody was seen outside.
struct RollCallTick: Sendable, Equatable {
    let id: UUID
    let person: UUID
    /// The typed name of somebody who is on no list.
    let typedName: String?
    let tickedBy: UUID?
    let receivedAt: Date
}
