import Directory
import Foundation
import Kernel
import Postgres
import Web

/// All diets and allergies of a school: what waits for the nurse first.
struct DietsPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let name: String
        let className: String
        let what: String
        let address: String
        /// Nil when it is confirmed.
        let confirmation: String?
    }

    static let template = "diets/index"
    let title: String
    let section = "diets"
    let waiting: [Row]
    let hasWaiting: Bool
    let known: [Row]
    let hasKnown: Bool
    let isEmpty: Bool
}

extension DietsPage {
    init(for visit: Visit, _ database: Database) async throws {
        let (children, diets) = try await database.read { tx -> ([ChildRecord], [UUID: [Diet]]) in
            guard let school = try Directory.schools(of: visit.viewer, .confirmDiets, in: tx).first else { throw Problem.notFound }
            let children = try Directory.pupils(ofSchool: school.id, in: tx)
            return (children, try Diet.of(children.map(\.id), on: school.zone.day(of: visit.now), in: tx))
        }
        title = visit.tr("Diets and allergies")
        let rows = children.flatMap { child in
            (diets[child.id] ?? []).map { diet in
                Row(
                    name: child.name?.listed ?? child.pupilCode, className: child.className?.text ?? "",
                    what: diet.kind == .allergy ? visit.tr("allergy: %@", diet.what) : visit.tr("diet: %@", diet.what),
                    address: Routes.address("/canteen/children/{child}/diet", child.id),
                    confirmation: diet.isConfirmed
                        ? nil
                        : Routes.address("/canteen/children/{child}/diet/{diet}/confirmation", child.id, diet.id, query: ["from": "all"]))
            }
        }
        waiting = rows.filter { $0.confirmation != nil }
        known = rows.filter { $0.confirmation == nil }
        (hasWaiting, hasKnown, isEmpty) = (!waiting.isEmpty, !known.isEmpty, rows.isEmpty)
    }
}

/// How many of them wait, as a line above the nurse's first page: a fragment of other pages.
struct DietsWaitingPage: Page {
    static let template = "diets/waiting"
    let title: String
    let section = "diets"
    /// Nil when none does.
    let waiting: String?

    init(for visit: Visit, _ database: Database) async throws {
        let all = try await DietsPage(for: visit, database)
        title = all.title
        let count = all.waiting.count
        waiting =
            count == 0
            ? nil : visit.trn(count, "%d diet or allergy waits to be confirmed", "%d diets and allergies wait to be confirmed")
    }
}
