import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Handles an absence note or a place on a trip: cancels the child's meals on days still open for ordering (BY-06).
///
/// It publishes for the family which meals were cancelled and for which the note came too late.
///
/// Whether a note was in time for a day is decided once, by when the parent sent it, not by when it arrived here. An
/// absence for part of a day cancels nothing: the child may still eat, and the teacher sees the note.
enum WhenChildIsAway {
    /// A note is cut off this many days after its first day.
    static let maximumDays = 60

    static let trips: Subscription = .batch(
        TripPlaceChanged.self, endUnnamed: { try endUnnamedTrips(in: $0, $1, at: Date()) },
        { places, tx, outbox in
            for place in places { try react(toTrip: place, in: tx, outbox) }
        })

    static func react(
        to heard: Received<AbsenceNoteChanged>, in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date = Date()
    ) throws {
        try follow(ToldAbsence(heard.event), version: heard.version, in: transaction, outbox, at: now)
    }

    static func react(
        toTrip heard: Received<TripPlaceChanged>, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date = Date()
    ) throws {
        try follow(ToldAbsence(heard.event), version: heard.version, in: tx, outbox, at: now)
    }

    /// Orders the meals again where a restored Notifier has lost the consent, on the days still open for ordering.
    @discardableResult
    static func endUnnamedTrips(in run: ClosedRun, _ tx: borrowing Transaction, at now: Date) throws -> Int {
        let lost: [(UUID, UUID)] = try tx.rows(
            """
            update absence_note set ended = true where id = any(array(
                select id from absence_note n
                where n.reason = \(ToldAbsence.trip) and not n.ended and n.told_at < \(run.id.moment ?? now) and \(run.omits("n.id"))
                limit \(ClosedRun.limit) for no key update))
            returning id, person_id
            """, as: UUID.self, UUID.self)
        for (place, child) in lost {
            guard let school = try Directory.child(child, in: tx)?.schoolID else { continue }
            let away: [Day: UUID] = try days(of: child, in: tx)
            let own: SQL = "person_id = \(child) and note_id = \(place)"
            let stored: [(Day, Bool)] = try tx.rows("select day, is_in_time from absence where \(own)", as: Day.self, Bool.self)
            let deadlines = try OrderRules.deadlines(of: child, on: stored.map(\.0), otherwiseAt: school, in: tx)
            for (day, isInTime) in stored {
                if let other = away[day] {
                    try tx.execute("update absence set note_id = \(other) where \(own) and day = \(day)")
                } else if !isInTime || deadlines[day].map({ now < $0.at }) == true {
                    try tx.execute("delete from absence where \(own) and day = \(day)")
                }
            }
            try StaleOrders.note(pupils: [child], in: tx)
            CanteenNews.ordersChanged.note([school])
        }
        return lost.count
    }

    private static func follow(
        _ note: ToldAbsence, version: Int64, in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date
    ) throws {
        // A note that comes back without being sent anew, as with its author's rights, is in time only for days that are still open.
        let isSentBefore: Bool =
            try transaction.first("select told_at >= \(note.at) from absence_note where id = \(note.noteID)", as: Bool.self) ?? false
        guard try remember(note, version, in: transaction) else { return }
        let sentAt: Date = isSentBefore ? max(note.at, now) : note.at
        let stored = try transaction.records(
            "select day, note_id, is_in_time from absence where person_id = \(note.personID) order by day for update"
        ) { try (day: $0["day", as: Day.self], note: $0["note_id", as: UUID.self], isInTime: $0["is_in_time", as: Bool.self]) }
        let known = Set(stored.map(\.day))
        let away = try days(of: note.personID, in: transaction)
        let changing: [Day] = Array(known.symmetricDifference(away.keys))
        let deadlines = try OrderRules.deadlines(of: note.personID, on: changing, otherwiseAt: note.schoolID, in: transaction)
        func isOpen(_ day: Day, at moment: Date) -> Bool { deadlines[day].map { moment < $0.at } ?? false }
        // He comes after all: he eats wherever his meal was cooked anyway, or can still be ordered.
        let back = stored.filter { away[$0.day] == nil && (!$0.isInTime || isOpen($0.day, at: now)) }.map(\.day)
        let new = away.filter { !known.contains($0.key) }.sorted { $0.key < $1.key }
        // Days that the note has given up pass to another note that covers them.
        let passed = stored.compactMap { row -> (day: Day, note: UUID)? in
            let isOwn = !note.ended && note.isWholeDays && note.from <= row.day && row.day <= note.until
            guard row.note == note.noteID, !isOwn, let other = away[row.day] else { return nil }
            return (row.day, other)
        }
        guard !back.isEmpty || !new.isEmpty || !passed.isEmpty else { return }
        for (day, other) in passed {
            try transaction.execute("update absence set note_id = \(other) where person_id = \(note.personID) and day = \(day)")
        }
        try transaction.execute("delete from absence where person_id = \(note.personID) and day = any(\(back))")
        try transaction.execute(
            """
            insert into absence (person_id, day, note_id, is_in_time)
            select \(note.personID), * from unnest(\(new.map(\.key)), \(new.map(\.value)),
                \(new.map { isOpen($0.key, at: sentAt) }))
            on conflict (person_id, day) do nothing
            """)
        // Also the notes that took over days, or that had kept a day cancelled which is free now.
        let changed = [note.noteID] + passed.map(\.note) + stored.filter { back.contains($0.day) }.map(\.note)
        for one in try NotedMeals.of(notes: changed, in: transaction) {
            try one.publish(isRetold: one.note != note.noteID, at: note.schoolID, in: transaction, outbox)
        }
        try StaleOrders.note(pupils: [note.personID], in: transaction)
        CanteenNews.ordersChanged.note([note.schoolID] + Set(deadlines.values.map(\.school)))
    }

    /// Stores a note; returns false if this version or a later one is already stored.
    private static func remember(
        _ note: ToldAbsence, _ version: Int64, in transaction: borrowing Transaction
    ) throws -> Bool {
        try transaction.execute(
            """
            insert into absence_note as known
                (id, person_id, from_on, until_on, away_from, away_until, is_whole, reason, told_at, ended, version)
            values (\(note.noteID), \(note.personID), \(note.from), \(min(note.until, note.from + maximumDays)), \(note.awayFrom),
                \(note.awayUntil), \(note.isWholeDays), \(note.reason), \(note.at), \(note.ended), \(version))
            on conflict (id) do update set from_on = excluded.from_on, until_on = excluded.until_on, away_from = excluded.away_from,
                away_until = excluded.away_until, is_whole = excluded.is_whole, reason = excluded.reason, told_at = excluded.told_at,
                ended = excluded.ended, version = excluded.version
            where excluded.version > known.version
            """) == 1
    }

    /// Returns the whole days on which a child is absent by any note, each with the id of the earliest such note.
    private static func days(of child: UUID, in transaction: borrowing Transaction) throws -> [Day: UUID] {
        let notes = try transaction.rows(
            "select id, from_on, until_on from absence_note where person_id = \(child) and is_whole and not ended order by told_at, id",
            as: UUID.self, Day.self, Day.self)
        return Dictionary(
            notes.flatMap { id, from, until in from <= until ? (from...until).map { ($0, id) } : [] },
            uniquingKeysWith: { first, _ in first })
    }
}
