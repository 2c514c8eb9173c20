import Events
import Foundation
import Kernel
import Postgres

/// Someone went through a door.
struct Passage: Sendable, Equatable {
    let id: UUID
    let personID: UUID
    var schoolID: UUID
    var deviceID: UUID
    var direction: Direction?
    var occurredAt: Date
    var receivedAt: Date
    var day: Day
    var place: String
    var isRepaired: Bool
    var version: Int64 = 0
    /// A guard has set its direction and time, or taken it back.
    var isCorrected = false
    /// It counts no more, and lies in `ended_passage`.
    var isEnded = false
    /// The building of its device; nil for the main one.
    var buildingID: UUID?
    /// Whether `occurredAt` only keeps its order, and is the latest moment that it can have.
    var isTimeUnknown: Bool = false
    /// Whether it ends now because a finder may have held the card. It is not stored.
    var isUncounted: Bool = false

    var isByHand: Bool { deviceID == Device.desk(of: buildingID ?? schoolID) }

    var recorded: PassageRecorded {
        PassageRecorded(
            passageID: id, personID: personID, schoolID: schoolID, deviceID: deviceID, place: place, direction: told, occurredAt: occurredAt,
            receivedAt: receivedAt, day: day, repaired: isRepaired, byHand: isByHand ? true : nil, buildingID: buildingID,
            isTimeUnknown: isTimeUnknown ? true : nil)
    }

    var changed: PassageChanged {
        PassageChanged(
            passageID: id, version: version, personID: personID, schoolID: schoolID, place: place, direction: told, occurredAt: occurredAt,
            day: day, ended: isEnded, isTimeUnknown: isTimeUnknown ? true : nil,
            isRefuted: isEnded && (isCorrected || isUncounted) ? true : nil)
    }

    private var told: PassageDirection { PassageDirection(direction) }

    /// The same in `passage` and `ended_passage`.
    static let columns: SQL = """
        id, school_id, device_id, person_id, direction, occurred_at, received_at, day, repaired, version, is_corrected, is_time_unknown
        """

    /// Writes passages; one that is there already stays as it is.
    static func insert(_ passages: [Passage], in transaction: borrowing Transaction) throws {
        for (table, some) in Dictionary(grouping: passages, by: { $0.isEnded ? "ended_passage" : "passage" }) {
            try transaction.execute(
                """
                insert into \(unescaped: table) (\(columns))
                select * from unnest(\(some.map(\.id)), \(some.map(\.schoolID)), \(some.map(\.deviceID)), \(some.map(\.personID)),
                    \(some.map(\.told.rawValue)), \(some.map(\.occurredAt)), \(some.map(\.receivedAt)), \(some.map(\.day)),
                    \(some.map(\.isRepaired)), \(some.map(\.version)), \(some.map(\.isCorrected)), \(some.map(\.isTimeUnknown)))
                on conflict do nothing
                """)
        }
    }

    /// Writes passages anew, each into the table where it belongs now.
    static func replace(_ passages: [Passage], in transaction: borrowing Transaction) throws {
        guard !passages.isEmpty else { return }
        let ids = passages.map(\.id)
        try transaction.pipeline(["delete from passage where id = any(\(ids))", "delete from ended_passage where id = any(\(ids))"])
        try insert(passages, in: transaction)
    }

    /// The passages of people within days, oldest first.
    static func of(_ people: [UUID], from: Day, to: Day, in transaction: borrowing Transaction) throws -> [Passage] {
        try found("select \(columns), false as is_ended from passage where person_id = any(\(people)) and day between \(from) and \(to)", in: transaction)
    }

    /// The passages of people on some days, with those that a guard has taken back; oldest first.
    static func withTakenBack(of people: [UUID], on days: [Day], in transaction: borrowing Transaction) throws -> [Passage] {
        let theirs: SQL = "person_id = any(\(people)) and day = any(\(days))"
        return try found(
            """
            select \(columns), false as is_ended from passage where \(theirs)
            union all select \(columns), true from ended_passage where \(theirs) and is_corrected
            """, in: transaction)
    }

    /// A passage of a school that counts, or that a guard has taken back.
    static func shown(_ id: UUID, at school: UUID, in transaction: borrowing Transaction) throws -> Passage? {
        try these([id], in: transaction).first { $0.schoolID == school && ($0.isCorrected || !$0.isEnded) }
    }

    /// These, ended ones too.
    static func these(_ ids: [UUID], in transaction: borrowing Transaction) throws -> [Passage] {
        guard !ids.isEmpty else { return [] }
        return try found(
            """
            select \(columns), false as is_ended from passage where id = any(\(ids))
            union all select \(columns), true from ended_passage where id = any(\(ids))
            """, in: transaction)
    }

    /// Returns a page of the passages that were changed after they had been recorded, in the order of their identifiers.
    static func changed(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [PassageChanged] {
        let isOnPage: SQL = "version > 0 and \(page.condition(on: "id"))"
        return try found(
            """
            select \(columns), false as is_ended from passage where \(isOnPage)
            union all select \(columns), true from ended_passage where \(isOnPage) order by id limit \(page.limit)
            """, in: transaction
        ).sorted { $0.id < $1.id }.map(\.changed)
    }

    /// Oldest first.
    ///
    /// - Parameter query: gives `columns` and `is_ended`.
    static func found(_ query: SQL, in transaction: borrowing Transaction) throws -> [Passage] {
        try transaction.records(
            """
            select found.*, gate.place, gate.building_id from (\(query)) found
            left join lateral (select place, building_id from device where id = found.device_id offset 0) gate on true
            order by occurred_at, id
            """
        ) { row in
            try Passage(
                id: row["id"], personID: row["person_id"], schoolID: row["school_id"], deviceID: row["device_id"],
                direction: Direction(rawValue: row["direction", as: String.self]), occurredAt: row["occurred_at"],
                receivedAt: row["received_at"], day: row["day"], place: row["place", as: String?.self] ?? "", isRepaired: row["repaired"],
                version: row["version"], isCorrected: row["is_corrected"], isEnded: row["is_ended"], buildingID: row["building_id"],
                isTimeUnknown: row["is_time_unknown"])
        }
    }
}

extension PassageDirection {
    init(_ direction: Direction?) { self = direction.map { $0 == .entered ? .entered : .left } ?? .unknown }
}
