import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The names that staff notices need.
struct StaffNames: Sendable {
    let people: [UUID: PersonName]
    let classes: [UUID: ClassName]

    /// - Parameter withParents: false for a letter, whose stored text the erasure of a parent would miss.
    init(for notices: [StaffNotice], withParents: Bool = false, in tx: borrowing Transaction) throws {
        let ids = Array(Set(notices.map(\.childID) + (withParents ? notices.compactMap(\.parentID) : [])))
        people = try Directory.people(ids, in: tx).mapValues(\.name)
        classes = Dictionary(try Directory.classes(notices.compactMap(\.aboutClassID), in: tx).map { ($0.id, $0.name) }) { $1 }
    }
}

extension Words {
    /// One sentence with the pupil's name.
    func line(_ notice: StaffNotice, _ names: StaffNames) -> String {
        let name = names.people[notice.childID]?.full ?? ""
        let place = notice.aboutClassID.flatMap { names.classes[$0]?.text } ?? tr("the school")
        let day = notice.movedOn.map { format.date($0) } ?? ""
        let parent: String = notice.parentID.flatMap { names.people[$0] }.map { " (\($0.full))" } ?? ""
        return switch notice.kind {
        case .asked: tr("%@: a place in %@ is asked for", name, place)
        case .comes: tr("%@ comes to %@ from %@", name, place, day)
        case .leaves: tr("%@ leaves %@ from %@", name, place, day)
        case .refused: tr("%@: no place in %@, the request is refused", name, place)
        case .withdrawn: tr("%@: the request for %@ is withdrawn", name, place)
        case .stays: tr("%@: the transfer from %@ is called off", name, place)
        case .rightsEnded: tr("%@: a parent%@ has no rights from %@, and that parent's permissions and notes do not hold", name, parent, day)
        case .rightsRestored: tr("%@: a parent%@ has all rights again, because their ending is cancelled", name, parent)
        case .arrived:
            tr("%@: account, cards and diet have arrived in %@", name, place)
                + ". " + tr("After a change of school, free meals and meal orders are arranged anew")
        }
    }
}
