import Foundation
import Kernel
import Web

/// The news that the school has ended a parent's rights to a child, or has cancelled that entry.
///
/// It names neither the parent nor the document, because notices are kept longer than a person's data.
struct ParentRightsNews: Sendable, Equatable, Codable {
    /// The first day without rights.
    let from: Day
    let isCancelled: Bool
    /// The child's other legal guardians, who alone may read it.
    let readers: [UUID]
}

extension Words {
    /// Returns what has happened, without a full stop.
    func headline(_ news: ParentRightsNews) -> String {
        news.isCancelled
            ? tr("The school has given the other parent access to the child again")
            : tr("The other parent's access to the child is closed from %@", format.date(news.from))
    }

    /// Returns what follows from it, without a full stop.
    func detail(_ news: ParentRightsNews) -> String {
        news.isCancelled
            ? tr("That parent's permissions, consents and requests hold as before")
            : tr("That parent's decisions for those days are void: check pickups, early leave, notes, meals, consents, meetings")
    }
}
