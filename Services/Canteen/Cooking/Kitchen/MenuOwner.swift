import Directory
import Foundation
import Postgres
import Web

/// Whose cyclic menu a request edits, and the addresses of its pages. A caterer's cycle is stored like a school's, under his identifier.
enum MenuOwner: Sendable, Equatable {
    case kitchen
    case caterer(UUID)

    /// What the page of a cycle links to.
    struct Links: Encodable, Sendable {
        let home: String
        let homeTitle: String
        let week: String
        let weekTitle: String
        let newRation: String
        let upload: String
    }

    /// A route with `{caterer}` in its path has been authorised for that caterer.
    init(of visit: Visit) { self = (try? visit.uuid("caterer")).map(Self.caterer) ?? .kitchen }

    var caterer: UUID? { if case .caterer(let id) = self { id } else { nil } }

    var section: String { self == .kitchen ? "menu" : "caterer-menu" }

    func id(_ visit: Visit, in tx: borrowing Transaction) throws -> UUID {
        guard let caterer else { return try visit.kitchen(in: tx).id }
        return caterer
    }

    func links(_ visit: Visit) -> Links {
        guard let caterer else {
            return Links(
                home: Routes.address("/canteen/kitchen"), homeTitle: visit.tr("Menu"), week: Routes.address("/canteen/kitchen/week"),
                weekTitle: visit.tr("Fill a week"), newRation: Routes.address("/canteen/kitchen/cyclic-menu/rations"),
                upload: Routes.address("/canteen/kitchen/day", fragment: "from-file"))
        }
        let home: String = Routes.address("/canteen/caterers/{caterer}/menu", caterer)
        return Links(
            home: home, homeTitle: visit.tr("Menu and prices"), week: home, weekTitle: visit.tr("Publish days"),
            newRation: Routes.address("/canteen/caterers/{caterer}/cyclic-menu/rations", caterer),
            upload: Routes.address("/canteen/caterers/{caterer}/menu", caterer, fragment: "from-file"))
    }

    func cycle(of ration: String? = nil, week: Int? = nil) -> String {
        guard let caterer else { return Routes.address("/canteen/kitchen/cyclic-menu", query: ["ration": ration, "week": week]) }
        return Routes.address("/canteen/caterers/{caterer}/cyclic-menu", caterer, query: ["ration": ration, "week": week])
    }

    func day(of ration: String, _ number: Int, saved: Int? = nil, replaced: Int? = nil) -> String {
        guard let caterer else {
            return Routes.address(
                "/canteen/kitchen/cyclic-menu/day", query: ["ration": ration, "number": number, "saved": saved, "replaced": replaced])
        }
        return Routes.address(
            "/canteen/caterers/{caterer}/cyclic-menu/day", caterer,
            query: ["ration": ration, "number": number, "saved": saved, "replaced": replaced])
    }

    /// The address of the form that saves a meal.
    var meals: String {
        guard let caterer else { return Routes.address("/canteen/kitchen/cyclic-menu/meals") }
        return Routes.address("/canteen/caterers/{caterer}/cyclic-menu/meals", caterer)
    }

    /// Returns the address of the form that deletes a ration's cycle.
    func end(of ration: String) -> String {
        guard let caterer else { return Routes.address("/canteen/kitchen/cyclic-menu/end", query: ["ration": ration]) }
        return Routes.address("/canteen/caterers/{caterer}/cyclic-menu/end", caterer, query: ["ration": ration])
    }

    /// Returns the address of an uploaded file's preview.
    func list(_ id: UUID) -> String {
        guard let caterer else { return Routes.address("/canteen/kitchen/cycle-lists/{list}", id) }
        return Routes.address("/canteen/caterers/{caterer}/cycle-lists/{list}", caterer, id)
    }
}
