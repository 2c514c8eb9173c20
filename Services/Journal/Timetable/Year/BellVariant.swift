import Foundation
import Kernel
import Postgres

/// Bells that ring on chosen days only: lessons of thirty minutes before a holiday, on the day of a meeting (LS-8).
struct BellVariant: Sendable, Equatable {
    typealias Bell = SchoolTimetable.Bell

    let id: UUID
    let name: String
    /// The bells by shift and lesson number; a shift without an entry keeps its usual ones.
    var bells: [Int: [Int: Bell]]

    /// How long lessons of a short day are, in minutes, where nobody has planned them otherwise.
    static let lengths = [30, 35, 40]

    /// Reads a school's variants from the database, by ID. Only `SchoolBells` should call it.
    static func read(school: UUID, in transaction: borrowing Transaction) throws -> [UUID: BellVariant] {
        var found = Dictionary(
            try transaction.rows("select id, name from bell_variant where school_id = \(school)", as: UUID.self, String.self)
                .map { id, name in (id, BellVariant(id: id, name: name, bells: [:])) }, uniquingKeysWith: { $1 })
        let bells = try transaction.records(
            """
            select variant_id, shift, number, starts_at, ends_at from variant_bell
            where variant_id in (select id from bell_variant where school_id = \(school))
            """
        ) { row in
            try (
                variant: row["variant_id", as: UUID.self], shift: row["shift", as: Int.self], number: row["number", as: Int.self],
                bell: Bell(row: row)
            )
        }
        for (variant, shift, number, bell) in bells { found[variant]?.bells[shift, default: [:]][number] = bell }
        return found
    }

    /// Returns bells, by shift and number, for lessons of another length with the usual breaks.
    /// The gap between the shifts stays as usual too.
    static func bells(ofLessons minutes: Int, like usual: SchoolBells) -> [Int: [Int: Bell]] {
        var bells: [Int: [Int: Bell]] = [:]
        var (before, now): (TimeOfDay?, TimeOfDay?)
        for shift in Set(usual.plans.keys.map(\.shift)).sorted() {
            for (number, bell) in (usual.plans[.init(shift: shift)] ?? [:]).sorted(by: { $0.value.starts < $1.value.starts }) {
                // Where the shifts overlap the later one keeps its beginning.
                let pause = before.flatMap { $0 <= bell.starts ? bell.starts.minutes - $0.minutes : nil }
                let starts = pause.flatMap { pause in now.map { $0.adding(minutes: pause) } } ?? bell.starts
                let ends = starts.adding(minutes: minutes)
                if starts < ends { bells[shift, default: [:]][number] = Bell(starts: starts, ends: ends) }
                (before, now) = (bell.ends, ends)
            }
        }
        return bells
    }

    /// Finds the variant with this name, or creates it.
    static func found(
        _ name: String, _ bells: [Int: [Int: Bell]], school: UUID, in transaction: borrowing Transaction
    ) throws -> UUID {
        let id = UUID.derived(from: school, "bells \(name)")
        let isNew = try transaction.execute(
            "insert into bell_variant (id, school_id, name) values (\(id), \(school), \(name)) on conflict (id) do nothing")
        if isNew > 0 { for (shift, bells) in bells { try replace(id, shift: shift, with: bells, in: transaction) } }
        return id
    }

    /// Replaces the variant's bells of one shift.
    static func replace(_ id: UUID, shift: Int, with bells: [Int: Bell], in transaction: borrowing Transaction) throws {
        try transaction.execute("delete from variant_bell where variant_id = \(id) and shift = \(shift)")
        for (number, bell) in bells.sorted(by: { $0.key < $1.key }) {
            try transaction.execute(
                """
                insert into variant_bell (variant_id, shift, number, starts_at, ends_at)
                values (\(id), \(shift), \(number), \(bell.starts), \(bell.ends))
                """)
        }
    }
}
