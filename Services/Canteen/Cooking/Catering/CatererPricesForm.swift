import Directory
import Foundation
import HTTPTypes
import Kernel
import Lists
import Messaging
import Postgres
import Web

/// The forms with which a school's kitchen takes a caterer's price list over, or declines it.
struct CatererPricesForm {
    struct Taking: Inputs {
        let caterer: Input<UUID> = Input.identifier("from")
        /// Whether the caterer's cyclic menu replaces the school's too.
        let cycle: Input<Bool> = Input.tick("cycle")
        /// Names the preview that the user has read.
        let seen: Input<UUID?> = Input.identifier("seen").optional
    }

    struct Declining: Inputs {
        let caterer: Input<UUID> = Input.identifier("from")
        /// The digest of the list that is declined, so that a newer one still waits.
        let version: Input<UUID> = Input.identifier("version")
    }

    /// Thrown to roll the changes back when the user has not seen them yet.
    private struct Unseen: Error {
        let preview: CopyPreview
    }

    static let taking: Taking = Taking()
    static let declining: Declining = Declining()
    let database: Database
    let outbox: Outbox

    /// Applies the list if the form names the preview of exactly this outcome, and shows that preview otherwise.
    func take(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("school")
        let (caterer, takesCycle, seen) = try await visit.formReader().read(Self.taking.caterer, Self.taking.cycle, Self.taking.seen)
        let modes: [TemplatePart: TemplatePart.Mode] = [
            MenuTemplate.productsPart: .replace, MenuTemplate.cyclePart: takesCycle ? .replace : .skip,
        ]
        do {
            try await database.transaction { [outbox] tx in
                let (school, list) = try Self.offer(of: caterer, to: id, visit, in: tx)
                let target = TemplateTarget(
                    school, modes: modes, by: visit.viewer.personID, at: visit.now, isPreview: seen == nil, outbox: outbox)
                var template: MenuTemplate = try MenuTemplate.read(from: caterer, at: visit.now, in: tx)
                template.withdrawn = list.withdrawn
                let outcomes: [TemplateOutcome] = try template.apply(to: target, in: tx)
                let preview: CopyPreview = CopyPreview(outcomes, from: caterer, button: visit.tr("Accept the changes"), visit)
                guard let seen, seen.text == preview.seen else { throw Unseen(preview: preview) }
                try list.noteDecision(about: list.digest, in: tx)
            }
        } catch let unseen as Unseen {
            let previewed = CatererPricesPage.Previewed(
                caterer: caterer, takesCycle: takesCycle, preview: unseen.preview, isOutdated: seen != nil)
            return .page(try await CatererPricesPage(for: visit, database, previewed: previewed), .ok)
        }
        return .seeOther(CatererPrices.address(at: id, saved: 1))
    }

    /// Keeps the school's prices, and silences the notice until the caterer's list changes again.
    func decline(_ visit: Visit) async throws -> Answer {
        let id: UUID = try visit.uuid("school")
        let (caterer, version) = try await visit.formReader().read(Self.declining.caterer, Self.declining.version)
        try await database.transaction { try Self.offer(of: caterer, to: id, visit, in: $0).list.noteDecision(about: version, in: $0) }
        return .seeOther(CatererPrices.address(at: id, saved: 1))
    }

    /// - Throws: `Problem.notFound` unless the school admits the caterer today.
    private static func offer(
        of caterer: UUID, to id: UUID, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> (school: SchoolRecord, list: CatererPrices) {
        guard let school: SchoolRecord = try Directory.school(id, in: tx),
            let list: CatererPrices = try CatererPrices.all(for: school, at: visit.now, in: tx).first(where: { $0.caterer.id == caterer })
        else { throw Problem.notFound }
        return (school, list)
    }
}
