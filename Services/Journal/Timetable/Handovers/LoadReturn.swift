import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// A form of a handover that gives a teacher her own gradebooks back. Without a last day it ends the handovers that took them.
struct LoadReturn: Sendable {
    /// The form's values, narrowed to what goes back.
    let request: HandoverPlan.Request
    private let handovers: [LoadHandover]

    /// Returns nil if the form asks for the whole load, or for anything that the giver does not hold from the receiver.
    init?(_ asked: HandoverPlan.Request, _ planner: Planner, today: Day, in tx: borrowing Transaction) throws {
        guard !asked.isWhole else { return nil }
        let first: Day = LoadYear(planner.timetable.calendar, today: today).days.lowerBound
        // One that ends on the day before counts too, so that a repeated request finds nothing more to give.
        let held: [LoadHandover] = try LoadHandover.standing(at: planner.school, since: first, in: tx).filter {
            $0.teacher == asked.successor && $0.successor == asked.teacher && ($0.includes(asked.from) || $0.until == asked.from - 1)
        }
        let books: Set<UUID> = Set(held.flatMap { $0.gradebooks.map(\.id) })
        guard !held.isEmpty, asked.only.isSubset(of: books) else { return nil }
        var narrowed: HandoverPlan.Request = asked
        // A handover's own identifier names no part, and keeps an empty choice from meaning the whole load.
        if asked.only.isEmpty { narrowed.only = books.union(held.flatMap(\.offers)).union(held.map(\.id)) }
        let only: Set<UUID> = narrowed.only
        request = narrowed
        handovers = held.filter { only.contains($0.id) || $0.gradebooks.contains { only.contains($0.id) } }
    }

    /// Whether the gradebooks go back for good. A return for some days is a handover of its own.
    var endsHandovers: Bool { request.back == nil }
    var isDone: Bool { endsHandovers && handovers.allSatisfy { $0.until == request.from - 1 } }

    /// Sets the last day of each handover. The caller has asked about clashes.
    func run(_ visit: Visit, in tx: borrowing Transaction, outbox: Outbox) throws {
        for handover in handovers {
            guard handover.from < request.from else {
                let words: String = visit.tr("The handover that this would end begins on the same day. Undo it in the list below.")
                throw FieldErrors([HandoverForms.refusal: words])
            }
            let books: Set<HandedGradebook> = handover.gradebooks.filter { request.only.contains($0.id) }
            try RedateHandover(handover: handover, gradebooks: books, last: request.from - 1, isInsisting: true, visit: visit)
                .run(in: tx, outbox: outbox)
        }
    }
}
