import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What a telephone has noted since it last reached us. Merging it again, or in another order, gives the same.
///
/// A tick is only ever added or withdrawn, and a withdrawal names the ticks that the telephone had seen. So a tick that one teacher takes
/// back does not undo that of another, who has the child beside her, and no clock decides between them.
struct RollCallMarks: Codable, Sendable, Equatable {
    /// When a button was pressed, as well as a telephone can tell. All three are milliseconds.
    struct Moment: Codable, Sendable, Equatable {
        /// The server's time at the phone's last contact before the press.
        let heardAt: Double
        /// The server's time at the press, estimated as `heardAt` plus what the phone's clock has counted since.
        let at: Double
        /// The time between the press and the sending, by the phone's clock.
        let age: Double

        private static let slack: TimeInterval = 60
        private static let oldest: TimeInterval = 365 * 86_400

        /// Our time of the press. A clock that is merely wrong changes nothing.
        ///
        /// A clock that was set in between spoils one of the two reckonings. This is the earlier one that is possible, so that an old
        /// tick is not taken for a new one.
        func time(receivedAt now: Date) -> Date { times(receivedAt: now).earlier }

        /// The later reckoning if both are possible and they disagree; otherwise the same as `time(receivedAt:)`.
        func laterTime(receivedAt now: Date) -> Date {
            let (earlier, later): (Date, Date) = times(receivedAt: now)
            return later.timeIntervalSince(earlier) > Self.slack ? later : earlier
        }

        private func times(receivedAt now: Date) -> (earlier: Date, later: Date) {
            let heard = min(max(Date(timeIntervalSince1970: heardAt / 1000), now - Self.oldest), now)
            let possible = [Date(timeIntervalSince1970: at / 1000), now - age / 1000].filter {
                $0 >= heard - Self.slack && $0 <= now + Self.slack
            }
            return (min(max(possible.min() ?? heard, heard), now), min(max(possible.max() ?? heard, heard), now))
        }
    }

    /// A roll call was begun, or the one with this start was ended.
    struct Press: Codable, Sendable, Equatable {
        let start: UUID
        let moment: Moment
        /// The building in which a roll call was begun; nil means the sender's usual one.
        var building: UUID?
    }

    struct Tick: Codable, Sendable, Equatable {
        let id: UUID
        let start: UUID
        let person: UUID
        /// The typed name of somebody who is on no list; `person` is made up then.
        var name: String?
        var isWithdrawn = false
        /// Who was signed in on the telephone.
        var by: UUID?
    }

    var starts: [Press] = []
    var ends: [Press] = []
    var ticks: [Tick] = []

    static let longestName = 100
    private static let maximumPresses = 100
    private static let maximumTicks = 3000

    /// Stores the marks. Those naming a start or a person unknown to the school are dropped, so they block no others.
    ///
    /// - Parameter mayEnd: whether the sender may end a roll call; the sender's ends are dropped otherwise.
    func merge(at school: UUID, from sender: UUID, mayEnd: Bool, now: Date, in tx: borrowing Transaction) throws {
        guard starts.count + ends.count <= Self.maximumPresses, ticks.count <= Self.maximumTicks else { throw Problem.badRequest }
        let record: SchoolRecord? = starts.isEmpty && ends.isEmpty ? nil : try Directory.school(school, in: tx)
        if !starts.isEmpty {
            var buildings: [UUID?] = starts.map { _ in nil }
            if let record, !record.buildings.isEmpty {
                let usual: UUID = try RollCallSchool.usualBuilding(of: sender, at: record, now: now, in: tx)
                buildings = starts.map { record.buildingID(named: $0.building ?? usual) }
            }
            let later: [Date] = starts.map { $0.moment.laterTime(receivedAt: now) }
            try tx.execute(
                """
                insert into roll_call_start (school_id, id, began_at, alternative_began_at, begun_by, building_id)
                select \(school), id, began_at, nullif(later, began_at), \(sender), building_id
                from unnest(\(starts.map(\.start))::uuid[], \(starts.map { $0.moment.time(receivedAt: now) })::timestamptz[],
                    \(later)::timestamptz[], \(buildings)::uuid[]) as sent (id, began_at, later, building_id)
                order by id, began_at on conflict do nothing
                """)
        }
        if mayEnd, !ends.isEmpty {
            let earlier: [Date] = ends.map { $0.moment.time(receivedAt: now) }
            let later: [Date] = ends.map { $0.moment.laterTime(receivedAt: now) }
            // Of two possible times, one that precedes the start is the wrong one.
            try tx.execute(
                """
                update roll_call_start s set ended_at = greatest(
                    s.began_at, least(s.ended_at, case when sent.earlier >= s.began_at then sent.earlier else sent.later end))
                from (
                    select id, min(earlier) as earlier, min(later) as later
                    from unnest(\(ends.map(\.start))::uuid[], \(earlier)::timestamptz[], \(later)::timestamptz[]) as one (id, earlier, later)
                    group by id) sent
                where s.school_id = \(school) and s.id = sent.id
                """)
        }
        if let record {
            try RollCall.noteExpected(at: record, now: now, in: tx)
            try RollCall.noteSighted(at: record, now: now, in: tx)
        }
        try mergeTicks(at: school, from: sender, now: now, in: tx)
    }

    private func mergeTicks(at school: UUID, from sender: UUID, now: Date, in tx: borrowing Transaction) throws {
        guard !ticks.isEmpty else { return }
        let known = try Self.known(Set(ticks.map(\.person)), at: school, in: tx)
        let kept = ticks.filter { known.contains($0.person) || Self.cleaned($0.name) != nil }
        let names = kept.map { known.contains($0.person) ? nil : Self.cleaned($0.name) }
        // A typed name is nobody's whom we know, whatever identifier came with it.
        let people = zip(kept, names).map { tick, name in name == nil ? tick.person : UUID.derived(from: tick.id, "typed name") }
        try tx.execute(
            """
            insert into roll_call_tick (school_id, id, start_id, person_id, typed_name, is_withdrawn, ticked_by, received_at)
            select distinct on (sent.id)
                s.school_id, sent.id, s.id, sent.person_id, sent.typed_name, sent.is_withdrawn, sent.ticked_by, \(now)::timestamptz
            from unnest(
                \(kept.map(\.id))::uuid[], \(kept.map(\.start))::uuid[], \(people)::uuid[], \(names)::text[],
                \(kept.map(\.isWithdrawn))::boolean[], \(kept.map { $0.by == sender ? $0.by : nil })::uuid[]
            ) as sent (id, start_id, person_id, typed_name, is_withdrawn, ticked_by)
            join roll_call_start s on s.school_id = \(school) and s.id = sent.start_id
            order by sent.id, sent.is_withdrawn desc
            on conflict (school_id, id) do update set is_withdrawn = true where excluded.is_withdrawn and not roll_call_tick.is_withdrawn
            """)
    }

    /// Returns the people among these who study or work at the school, visit it, have been seen at it or finished a day there.
    private static func known(_ people: Set<UUID>, at school: UUID, in tx: borrowing Transaction) throws -> Set<UUID> {
        let own = try Reader.these(Array(people), at: school, in: tx).values.filter { !$0.hasLeft }.map(\.id)
        let others = Array(people.subtracting(own))
        guard !others.isEmpty else { return people }
        let guests = try tx.rows(
            """
            select id from visitor where id = any(\(others)) and school_id = \(school)
            union select person_id from passage where person_id = any(\(others)) and school_id = \(school)
            union select person_id from noted_presence where person_id = any(\(others)) and school_id = \(school)
            """, as: UUID.self)
        let moves: [DayPlaces] = try Directory.moves(of: others, during: DayRange(from: nil, until: nil), in: tx)
        return Set(own + guests + moves.filter { $0.finishing(at: school) != nil }.map(\.pupilID))
    }

    /// Returns a typed name trimmed, shortened and without control characters; nil when nothing is left.
    private static func cleaned(_ name: String?) -> String? {
        let signs = (name ?? "").unicodeScalars.filter { $0.properties.generalCategory != .control }.prefix(longestName)
        let text = String(String.UnicodeScalarView(signs)).trimmingCharacters(in: .whitespaces)
        return text.isEmpty ? nil : text
    }
}

extension RollCallMarks.Press {
    /// A press on a page without scripts, which happens as it arrives.
    init(start: UUID, now: Date, building: UUID? = nil) {
        let time = now.timeIntervalSince1970 * 1000
        self.init(start: start, moment: RollCallMarks.Moment(heardAt: time, at: time, age: 0), building: building)
    }
}
