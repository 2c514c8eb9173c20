import Directory
import Foundation
import Kernel
import Web

/// The notice that subgroups have no pupils, with the button that fills them; for the partial `groups/empty`.
package struct EmptySubgroups: Encodable, Sendable, Equatable {
    /// How many divisions the notice names.
    private static let maximumNamed = 6

    let words: String
    /// The classes and subjects: `5 «А» История, 5 «Б» История`.
    let which: String
    /// The address of the form that deals the pupils; nil if the user may not, or only electives are empty.
    let deal: String?
    /// The address at which pupils are placed by hand; nil where the notice has no such link.
    let byHand: String?

    /// Returns nil if no division is empty.
    ///
    /// - Parameter offersGroups: whether to link to the page of groups; false on that page itself.
    package init?(
        _ unplaced: UnplacedPupils, of school: UUID, mayManage: Bool, offersGroups: Bool = true, _ visit: Visit
    ) {
        let empty: [UnplacedPupils.Division] = unplaced.divisions.filter(\.isEmpty)
        guard !empty.isEmpty else { return nil }
        let count: Int = Set(empty.flatMap { $0.groups.map(\.id) }).count
        words = visit.trn(count, "%d subgroup has no pupils", "%d subgroups have no pupils")
        let named: [String] = empty.prefix(Self.maximumNamed).map {
            "\($0.className?.text ?? "") \($0.subject)"
        }
        which = (named + (empty.count > named.count ? ["…"] : [])).joined(separator: ", ")
        let mayDeal: Bool = mayManage && empty.contains(where: \.isCompulsory)
        deal = mayDeal ? Routes.address("/journal/schools/{school}/placement/even", school) : nil
        byHand = mayManage && offersGroups ? "/journal/groups" : nil
    }
}
