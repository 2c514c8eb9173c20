import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The people whom a roll call expects because a teacher, a door list or a till has seen them. They only add to those it expects anyway.
struct ExpectedBySightings: Sendable {
    struct Entry: Sendable {
        let evidence: PresenceRecord
        /// The hours in which a roll call that begins expects him.
        let hours: Range<Date>
    }

    /// For how many minutes a cashier is expected after a sale: until the next break.
    private static let cashiersPause: Int = 60

    /// The people of each building.
    private(set) var people: [UUID: [UUID: Entry]] = [:]

    /// Reads who is expected at a moment, by all that is known now.
    init(at school: SchoolRecord, _ moment: Date, in tx: borrowing Transaction) throws {
        let day: Day = school.zone.day(of: moment)
        let seen: [SeenPerson] = try SeenPerson.all(at: school, on: day, in: tx)
        guard !seen.isEmpty else { return }
        let buildings: Set<UUID> = Set(school.buildings.map(\.id) + [school.id])
        var unwatched: Set<UUID> = []
        var moves: [DayPlaces] = []
        if buildings.count > 1 {
            unwatched = Set(try ExpectedByLessons.unwatchedBuildings(of: school, at: moment, in: tx).keys)
            moves = try Directory.moves(at: school.id, on: day, in: tx)
        }
        let midnight: Date = school.zone.start(of: day)
        let calendar: SchoolDays = try Directory.schoolDays(of: school.id, in: tx)
        let atTills: [UUID: TimeOfDay] = seen.filter { $0.classID == nil }.reduce(into: [:]) { found, person in
            found[person.id] = person.lastTimeAtTill(until: school.zone.second(of: moment))
        }
        let cashiers: [UUID] = atTills.isEmpty ? [] : try Directory.staff(ofSchool: school.id, roles: [.cashier], in: tx).map(\.id)
        for person in seen {
            var end: TimeOfDay? = person.classID.flatMap { calendar.learningDay(day, of: $0, pupil: person.id).unlistedHours?.upperBound }
            if cashiers.contains(person.id) { end = atTills[person.id]?.adding(minutes: Self.cashiersPause) }
            // No record names a building. A pupil is in that of his class, and anybody else may be in any.
            let classes: Set<UUID>? = person.classID.map { id in moves.first { $0.pupilID == person.id }?.classIDs.union([id]) ?? [id] }
            for building in classes.map({ Set($0.map { school.buildingID(ofClass: $0) }) }) ?? buildings {
                let sightings: Sightings = person.sightings(
                    in: building, of: school, isWatched: !unwatched.contains(building), mayStayUntil: end)
                guard let (evidence, until) = sightings.expectation(at: school.zone.second(of: moment)) else { continue }
                // `Whereabouts` answers for those whom the gates have inside.
                guard evidence.kind != .entry else { continue }
                let hours: Range<Date> = (midnight + TimeInterval(evidence.second))..<(midnight + TimeInterval(until))
                people[building, default: [:]][person.id] = Entry(evidence: evidence, hours: hours)
            }
        }
    }
}

extension RollCall {
    /// Stores whom sightings add to each recent roll call of a school, because the sightings are kept for a few days only.
    static func noteSighted(at school: SchoolRecord, now: Date, in tx: borrowing Transaction) throws {
        for call in try all(at: school.id, in: tx) where call.beganAt > now - lessonsKnown {
            let sighted: [(key: UUID, value: ExpectedBySightings.Entry)] = try call.sighted(at: school, now: now, in: tx)
                .sorted { $0.key < $1.key }
            try tx.pipeline([
                "select from roll_call_start where school_id = \(school.id) and id = \(call.id) for no key update",
                "delete from roll_call_sighted where school_id = \(school.id) and start_id = \(call.id)",
                """
                insert into roll_call_sighted (school_id, start_id, person_id, kind, second, is_doubtful)
                select \(school.id), \(call.id), * from unnest(
                    \(sighted.map(\.key))::uuid[], \(sighted.map(\.value.evidence.kind.rawValue))::text[],
                    \(sighted.map(\.value.evidence.second))::integer[], \(sighted.map { $0.value.evidence.isDoubtful == true })::boolean[])
                """,
            ])
        }
    }

    /// Returns whom sightings placed in the building at the start, each for the whole of the roll call.
    ///
    /// While the sightings are kept, a record that arrives late or is corrected changes the answer.
    func sighted(at school: SchoolRecord, now: Date, in tx: borrowing Transaction) throws -> [UUID: ExpectedBySightings.Entry] {
        guard beganAt <= now - Self.lessonsKnown else {
            let people = try ExpectedBySightings(at: school, beganAt, in: tx).people[school.buildingID(named: building)]
            return (people ?? [:]).mapValues { ExpectedBySightings.Entry(evidence: $0.evidence, hours: hours) }
        }
        return try tx.rows(
            "select person_id, kind, second, is_doubtful from roll_call_sighted where school_id = \(school.id) and start_id = \(id)",
            as: UUID.self, String.self, Int.self, Bool.self
        ).reduce(into: [:]) { found, row in
            found[row.0] = PresenceKind(rawValue: row.1).map {
                ExpectedBySightings.Entry(evidence: PresenceRecord(kind: $0, second: row.2, isDoubtful: row.3), hours: hours)
            }
        }
    }
}
