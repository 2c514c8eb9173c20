import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Gives the council's decision to pupils who finish the year and leave in the summer by an order of their own (AR-5).
///
/// The change promotes nobody who has left, so the line of leaving concludes his year. A line that names the council's
/// minutes is never touched again.
struct SummerLeavers {
    let change: YearChange
    let plan: YearPlan

    func conclude(in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let summer: Day = change.summer
        let open: SQL = """
            l.school_id = \(change.schoolID) and l.kind = 'leaving' and l.change_id is null
                and l.state in ('ahead', 'done') and l.council_number is null
                and l.effective_on between \(summer) and \(change.expectedDay)
                and not exists (
                    select from order_line k
                    where k.person_id = l.person_id and k.school_id = l.school_id and k.state = 'done'
                        and (k.kind = 'enrolment' and k.effective_on >= \(summer)
                            or k.kind in ('promotion', 'repeating') and k.year = \(change.year)))
            """
        let pupils: [UUID] = try tx.rows("select l.person_id from order_line l where \(open)", as: UUID.self)
        guard !pupils.isEmpty else { return }
        // Whoever changes a line holds its pupil.
        _ = try PupilPlace.of(pupils, locking: true, in: tx)
        let owing: Set<UUID> = Set((change.results?.standings ?? []).filter { !$0.debts.isEmpty }.map(\.personID))
        let concluded: [OrderLine] = try OrderLine.all(where: open, in: tx).compactMap { stored in
            guard let grade = plan.classes.first(where: { $0.id == stored.fromClassID })?.name.grade else { return nil }
            let hasDebts: Bool = owing.contains(stored.personID)
            let isFinished: Bool = stored.reason == .finished
            let passes: Bool = isFinished || plan.passes(grade, withDebts: hasDebts)
            var line: OrderLine = stored
            line.year = passes ? change.year : nil
            line.council = passes ? change.papers.council : nil
            line.isConditional = passes && hasDebts && !isFinished
            return line == stored ? nil : line
        }
        try Orders.write(concluded, outbox, in: tx)
    }
}
