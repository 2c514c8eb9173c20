import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Web

/// The page on which a school's kitchen takes its caterer's prices over, with the preview once it has been asked for (CT-7).
struct CatererPricesPage: Page {
    struct Offer: Encodable, Sendable {
        let id: String
        let name: String
        /// The version of the price list, which the button that declines it sends back; nil if the list waits for no decision.
        let waiting: String?
        let takesCycle: Bool
        let preview: CopyPreview?
    }

    /// What a caterer's list would change at the school.
    struct Previewed: Sendable {
        let caterer: UUID
        let takesCycle: Bool
        let preview: CopyPreview
        /// Whether the user has confirmed another outcome than this.
        let isOutdated: Bool
    }

    static let template = "catering/prices"
    let title: String
    let section = "menu"
    let school: String
    let notice: String?
    let offers: [Offer]

    init(for visit: Visit, _ database: Database, previewed: Previewed? = nil) async throws {
        let id: UUID = try visit.uuid("school")
        let (lists, own) = try await database.read { tx -> ([CatererPrices], [Product]) in
            guard let school: SchoolRecord = try Directory.school(id, in: tx) else { throw Problem.notFound }
            return (try CatererPrices.all(for: school, at: visit.now, in: tx), try Product.all(of: id, in: tx))
        }
        title = visit.tr("The caterer's prices")
        school = id.text
        if let previewed {
            notice =
                previewed.isOutdated ? visit.tr("Nothing was changed, because the result differs from the preview. Check it again.") : nil
        } else {
            notice = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        }
        offers = lists.map { list in
            let shown: Previewed? = previewed?.caterer == list.caterer.id ? previewed : nil
            return Offer(
                id: list.caterer.id.text, name: list.caterer.name, waiting: list.waits(beside: own) ? list.digest.text : nil,
                takesCycle: shown?.takesCycle ?? false, preview: shown?.preview)
        }
    }
}
