import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes a day's draft as its menu, whole; refuses if a meal lacks dishes or prices.
struct PublishMenu {
    enum Refused: Error, Equatable {
        case noDraft
        case isOver
        case unfinished
    }

    let school: UUID
    let day: Day

    /// - Throws: `Refused`.
    func run(in transaction: borrowing Transaction, outbox: Outbox, at now: Date) throws {
        guard let draft = try MenuDraft.of(school, on: day, in: transaction) else { throw Refused.noDraft }
        guard try day >= Directory.zone(of: school, in: transaction).day(of: now) else { throw Refused.isOver }
        let meals = draft.meals.compactMap(\.served)
        guard !meals.isEmpty, meals.count == draft.meals.count else { throw Refused.unfinished }
        try ImportMenu.save(day, meals, school: school, in: transaction, outbox: outbox)
        try MenuDraft.drop(school, on: day, in: transaction)
        CanteenNews.ordersChanged.note([school])
    }
}
