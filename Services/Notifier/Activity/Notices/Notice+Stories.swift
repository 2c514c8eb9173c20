import Events
import Foundation
import Kernel

/// A transfer, an application and a dispute each come as several notices, of which only the latest describes the present.
extension Notice {
    /// What stands for the goods in the refund of a payment whose dispute at the bank was called off.
    static let endedDispute: String = "оспаривание платежа отменено"

    fileprivate enum Story: Hashable {
        case transfer
        case certificate
        case enrolment(programme: String)
        case funding(programme: String)
        case dispute(amount: Money)
    }

    /// Its story, and its place among steps of the same moment.
    fileprivate var step: (story: Story, place: Int)? {
        guard !isEnded else { return nil }
        return switch facts {
        case .transfer(let state, _, _): (.transfer, [.asked, .confirmed].firstIndex(of: state) ?? 2)
        case .certificate(.requestDeclined): (.certificate, 0)
        case .certificate(.activated): (.certificate, 1)
        case .enrolment(_, let programme, _): (.enrolment(programme: programme), 0)
        case .certificate(.splitWaits(let programme, _, _)), .certificate(.reserveRefused(let programme, _)):
            (.funding(programme: programme), 0)
        case .certificate(.reserved(let programme, _, _)): (.funding(programme: programme), 1)
        case .movement(_, let amount, _, true): (.dispute(amount: -amount), 0)
        case .refund(let amount, Self.endedDispute, _): (.dispute(amount: amount), 1)
        default: nil
        }
    }

    /// Whether it is a later step of another notice's story. A place that is refused or ended also outdates its funding.
    fileprivate func outdates(_ other: Notice) -> Bool {
        guard childID == other.childID, let own = step, let earlier = other.step else { return false }
        if case .enrolment(let state, let programme, _) = facts, earlier.story == .funding(programme: programme) {
            return [.rejected, .terminated].contains(state) && other.at <= at
        }
        guard own.story == earlier.story else { return false }
        // Two payments of one sum may both be disputed, and neither dispute outdates the other.
        if case .dispute = own.story, own.place == earlier.place { return false }
        return (other.at, earlier.place) < (at, own.place)
    }
}

extension [Notice] {
    /// The notices without the steps that a later one of the same story has outdated.
    var withoutOutdatedSteps: [Notice] {
        let steps: [Notice] = filter { $0.step != nil }
        return steps.count < 2 ? self : filter { notice in !steps.contains { $0.outdates(notice) } }
    }
}
