import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The accountant's mark that she has looked into a drawer's differences. If they change afterwards, they wait for her again.
struct DrawerReview: Inputs {
    /// The hidden fields of the mark's form.
    struct Button: Encodable, Sendable, Equatable {
        let action: String
        let date: String
        let shift: UUID
        let seen: String
    }

    /// For how many days a difference waits on the accountant's first page.
    static let daysShown: Int = 31
    static let inputs: DrawerReview = DrawerReview()

    let day: Input<Day> = .day("day")
    let shift: Input<UUID> = .identifier("shift")
    /// The differences that her page showed.
    let seen: Input<String> = .line("seen", maximumLength: 60)

    /// Returns those of these shifts whose differences nobody has looked into.
    static func waiting(among drawers: [Drawer], at school: UUID, in tx: borrowing Transaction) throws -> [Drawer] {
        let differing: [Drawer] = drawers.filter { $0.count != nil && !$0.isRight }
        guard !differing.isEmpty else { return [] }
        let marks: [(UUID, Money, Money)] = try tx.rows(
            """
            select shift_id, difference_kopecks, float_difference_kopecks from shift_review
            where school_id = \(school) and shift_id = any(\(differing.compactMap { $0.count?.shift }))
            """, as: UUID.self, Money.self, Money.self)
        return differing.filter { drawer in
            !marks.contains { $0.0 == drawer.count?.shift && $0.1 == drawer.difference && $0.2 == drawer.floatDifference }
        }
    }

    /// Returns the day of each recent shift that waits, the oldest first.
    static func waitingDays(at school: UUID, today: Day, in tx: borrowing Transaction) throws -> [Day] {
        let counted: [Drawer] = try Drawer.counted(at: school, since: today - daysShown, through: today, in: tx)
        return try waiting(among: counted, at: school, in: tx).compactMap { $0.count?.day }.sorted()
    }

    static func button(for drawer: Drawer, at school: UUID) -> Button? {
        drawer.count.map {
            Button(
                action: Routes.address("/canteen/schools/{school}/drawer-reviews", school), date: $0.day.iso, shift: $0.shift,
                seen: differences(of: drawer))
        }
    }

    /// Marks nothing if a late sale or a correction has changed the differences meanwhile: the report then shows the new ones.
    static func mark(_ visit: Visit, _ database: Database) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let (day, shift, seen) = try await visit.formReader().read(inputs.day, inputs.shift, inputs.seen)
        try await database.transaction { tx in
            let drawers: [Drawer] = try Drawer.all(at: school, on: day, in: tx)
            guard let drawer = drawers.first(where: { $0.count?.shift == shift }), let difference = drawer.difference else {
                throw Problem.notFound
            }
            guard differences(of: drawer) == seen else { return }
            try tx.execute(
                """
                insert into shift_review (school_id, shift_id, difference_kopecks, float_difference_kopecks, reviewed_by, reviewed_at)
                values (\(school), \(shift), \(difference), \(drawer.floatDifference), \(visit.viewer.personID), \(visit.now))
                on conflict do nothing
                """)
        }
        return .seeOther(DayReportPage.address(of: day, at: school))
    }

    private static func differences(of drawer: Drawer) -> String { "\(drawer.difference?.kopecks ?? 0)_\(drawer.floatDifference.kopecks)" }
}
