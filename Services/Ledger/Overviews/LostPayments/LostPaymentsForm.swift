import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The routes of the list of lost payments, and what its buttons do.
enum LostPaymentsForm {
    private static let line: Input<UUID?> = Input.identifier("line").optional
    private static let payout: Input<UUID?> = Input.identifier("payout").optional
    private static let undo: Input<UUID?> = Input.identifier("undo").optional

    static func addRoutes(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let route: String = LostPaymentsPage.route
        book.page(route, .topUpAtDesk, about: .school(parameter: "school")) { try await LostPaymentsPage(for: $0, database) }
        book.form(
            route, .topUpAtDesk, about: .school(parameter: "school"), inputs: line.and(payout).and(undo),
            again: { try await LostPaymentsPage(for: $0, database, errors: $1) }
        ) { try await answer($0, database, outbox) }
    }

    /// Books the payout, reopens the line or ticks off the line that the form names; otherwise ticks off all that need no entry.
    private static func answer(_ visit: Visit, _ database: Database, _ outbox: Outbox) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let (ticked, booked, reopened): (UUID?, UUID?, UUID?) = try await visit.formReader().read(line, payout, undo)
        if let booked {
            let booking: BookLostPayout = BookLostPayout(line: booked, school: school, by: visit.viewer.personID)
            do {
                try await database.once { try booking.run(in: $0, outbox, at: visit.now) }
            } catch CashOutRefused.dayClosed {
                throw FieldErrors(["form": visit.tr("The day of this desk is closed already. Book the payout tomorrow.")])
            } catch let refusal as CashOutRefused {
                throw FieldErrors(["form": try CashOutForm.errors(refusal, visit).messages.values.joined(separator: " ")])
            }
        } else if let reopened {
            try await database.execute(
                """
                update lost_payment l set checked_at = null, checked_by = null
                where l.school_id = \(school) and l.id = \(reopened) and not (l.kind = 'payout' and \(LostPaymentsPage.isBack))
                """)
        } else {
            let chosen: SQL = ticked.map { "l.id = \($0)" } ?? LostPaymentsPage.needsNoEntry
            try await database.execute(
                """
                update lost_payment l set checked_at = \(visit.now), checked_by = \(visit.viewer.personID)
                where l.school_id = \(school) and l.checked_at is null and \(chosen)
                """)
        }
        return .seeOther(LostPaymentsPage.address(school))
    }
}
