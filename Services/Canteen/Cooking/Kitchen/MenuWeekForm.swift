import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Fills a week from the cyclic menu, and publishes its drafts together.
struct MenuWeekForm {
    struct Filling: Inputs {
        /// Any day of the week.
        let day = CanteenInputs.day
        /// The week of the cycle to copy; if empty, the one that falls on `day`.
        let week = Input.whole("week", .tr("Week of the cycle"), in: 1...CyclicMenu.mostWeeks).optional
    }

    struct Publishing: Inputs {
        let day = CanteenInputs.day
        let chosen = Input.day("chosen").many
    }

    static let filling = Filling()
    static let publishing = Publishing()
    let database: Database
    let outbox: Outbox

    /// Creates drafts from the cycle for the week's remaining meal days that have neither a menu nor a draft.
    func fill(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        guard let day = reader[Self.filling.day] else { throw Problem.badRequest }
        let chosen = try reader.read(Self.filling.week)
        let (filled, kept) = try await database.transaction { tx -> (Int, Int) in
            let school = try visit.kitchen(in: tx)
            let week = try MenuWeek(of: school.id, around: day, in: tx)
            let today = school.zone.day(of: visit.now)
            guard (chosen ?? 1) <= week.cycle.weeks else { throw FieldErrors(["form": visit.tr("The cyclic menu has no such week.")]) }
            var filled = 0
            for open in week.open(from: today) {
                let draft = MenuDraft(meals: week.cycle.number(of: open, inWeek: chosen).map(week.cycle.meals(of:)) ?? [])
                guard !draft.meals.isEmpty else { continue }
                if try draft.save(school.id, on: open, by: visit.viewer.personID, isReplacing: false, in: tx, at: visit.now) { filled += 1 }
            }
            return (filled, week.days.count { $0.day >= today && $0.isWritten })
        }
        return .seeOther(Routes.address("/canteen/kitchen/week", query: ["day": day, "filled": filled, "kept": kept]))
    }

    /// Publishes the ticked days, all or none.
    func publish(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        guard let day = reader[Self.publishing.day] else { throw Problem.badRequest }
        let chosen = Set(reader[Self.publishing.chosen] ?? []).filter { $0.monday == day.monday }.sorted()
        guard !chosen.isEmpty else { throw FieldErrors(["form": visit.tr("Tick the days to publish.")]) }
        try await database.transaction { [outbox] tx in
            let school = try visit.kitchen(in: tx).id
            for one in chosen {
                do {
                    try PublishMenu(school: school, day: one).run(in: tx, outbox: outbox, at: visit.now)
                } catch let refused as PublishMenu.Refused {
                    switch refused {
                    // Pressed twice: it is published.
                    case .noDraft: continue
                    case .isOver: throw FieldErrors(["form": visit.tr("Nothing was published: %@ is over.", visit.format.date(one))])
                    case .unfinished:
                        throw FieldErrors(["form": visit.tr("Nothing was published: a price is missing on %@.", visit.format.date(one))])
                    }
                }
            }
        }
        await CanteenNews.ordersChanged.tell(database)
        return .seeOther(Routes.address("/canteen/kitchen/week", query: ["day": day, "published": 1]))
    }
}
