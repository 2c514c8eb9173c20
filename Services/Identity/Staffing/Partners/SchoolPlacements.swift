import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A school's municipalities by days. The column `municipality_id` repeats the present one, which keeps the certificates.
struct SchoolPlacements: Sendable {
    /// Days whose figures pass from one municipality to another; nil stands for none.
    struct Change: Sendable, Equatable {
        /// Nil for all earlier days.
        let first: Day?
        let last: Day
        let former: UUID?
        let new: UUID?
    }

    let school: UUID
    let zone: SchoolZone
    /// The municipality that the other services know as the present one.
    let present: UUID?
    /// The earliest first.
    let all: [SchoolPlacement]

    /// Reads the schools that meet a condition, in the order of their identifiers.
    static func of(schoolsWhere condition: SQL, locking: Bool = false, in tx: borrowing Transaction) throws -> [SchoolPlacements] {
        let lock: SQL = locking ? "for no key update" : ""
        return try tx.records("select id, time_zone, municipality_id, placements from school where \(condition) order by id \(lock)") {
            try SchoolPlacements(
                school: $0["id"], zone: SchoolZone($0["time_zone", as: String.self]) ?? .moscow, present: $0["municipality_id"],
                all: $0["placements", as: JSON<[SchoolPlacement]>?.self]?.value
                    ?? SchoolPlacement.undated($0["municipality_id", as: UUID?.self]))
        }
    }

    /// Whether the day has come on which the school joins or leaves a municipality.
    func isDue(at now: Date) -> Bool { all.municipality(on: zone.day(of: now)) != present }

    /// Returns the placements in which a municipality, or none, replaces whatever was entered for a day and all later ones.
    func placing(in municipality: UUID?, from day: Day) -> [SchoolPlacement] {
        var earlier: [SchoolPlacement] = all.filter { $0.first.map { $0 < day } ?? true }.map { $0.ending(before: day) }
        guard let municipality else { return earlier }
        let first: Day? = earlier.municipality(on: day - 1) == municipality ? earlier.removeLast().first : day
        return earlier + [SchoolPlacement(municipalityID: municipality, first: first)]
    }

    /// Returns the placements in which the school is out of a municipality on a day. Later placements stay.
    func leaving(_ municipality: UUID, on day: Day) -> [SchoolPlacement] {
        all.compactMap { one in
            guard one.municipalityID == municipality, one.holds(on: day) else { return one }
            return one.first == day ? nil : one.ending(before: day)
        }
    }

    /// Returns the periods up to a day in which other placements give the school another municipality, the earliest first.
    func changes(to placements: [SchoolPlacement], until today: Day) -> [Change] {
        let earliest: Day = Day.range.lowerBound
        let bounds: [Day] = (all + placements).flatMap { [$0.first, $0.last.map { $0 + 1 }] }.compactMap(\.self)
        let firsts: [Day] = Set(bounds + [earliest]).filter { $0 <= today }.sorted()
        return zip(firsts, firsts.dropFirst() + [today + 1]).map { first, next in
            Change(
                first: first == earliest ? nil : first, last: next - 1, former: all.municipality(on: first),
                new: placements.municipality(on: first))
        }.filter { $0.former != $0.new }
    }

    /// Stores placements with the municipality that they give at a moment, and publishes the school. The caller has locked it.
    ///
    /// - Returns: whether anything has changed.
    @discardableResult
    func save(_ placements: [SchoolPlacement], at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Bool {
        let today: UUID? = placements.municipality(on: zone.day(of: now))
        guard placements != all || today != present else { return false }
        let dated: JSON<[SchoolPlacement]>? = placements == SchoolPlacement.undated(today) ? nil : JSON(placements)
        try tx.execute("update school set municipality_id = \(today), placements = \(dated), version = version + 1 where id = \(school)")
        if today != present {
            try Audit.note(today == nil ? .municipalityLeft : .municipalityJoined, by: nil, school: school, at: now, in: tx)
        }
        try TouchedPeople(schools: [school]).publish(to: outbox, in: tx)
        return true
    }
}

extension SchoolPlacement {
    fileprivate func ending(before day: Day) -> SchoolPlacement {
        SchoolPlacement(municipalityID: municipalityID, first: first, last: min(last ?? day, day - 1))
    }
}
