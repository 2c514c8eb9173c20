import Directory
import Events
import Foundation
import Kernel
import Web

/// Something that a parent should do today, above everything else on his home page.
struct WaitsForReader: Encodable, Sendable, Equatable {
    let text: String
    let action: String
    let address: String
}

extension WaitsForReader {
    /// What cannot wait first: a child that the school misses, then money that does not reach for tomorrow.
    ///
    /// - Parameter low: the sums below which the guardians wanted to be told, where an account has fallen below one lately.
    static func all(
        of children: some Sequence<(ChildDay, KidView)>, low: [UUID: Money], _ stopped: ReturnedAddresses.Stopped?,
        _ visit: Visit
    ) -> [WaitsForReader] {
        let kids = Array(children)
        let missed = kids.compactMap { day, kid -> WaitsForReader? in
            guard let address = kid.absencePath, day.isToday, day.isMissed else { return nil }
            return WaitsForReader(
                text: visit.tr("%@: the school does not know why the child is not there.", kid.childName),
                action: visit.tr("Tell the school"),
                address: address)
        }
        let poor = kids.compactMap { day, kid -> WaitsForReader? in
            func waits(_ note: String, _ address: String) -> WaitsForReader {
                WaitsForReader(text: "\(kid.childName): \(note)", action: visit.tr("Top up"), address: address)
            }
            if let address = kid.topUpPath {
                return waits(kid.moneyNote.isEmpty ? visit.tr("the account is overdrawn") : kid.moneyNote, address)
            }
            guard let free = day.account?.free, let below = low[day.child.id], free < below else { return nil }
            let (left, named) = (visit.format.money(free), visit.format.money(below))
            return waits(
                visit.tr("%@ is left, less than the %@ of which you wanted to be told", left, named), KidView.topUpPath(of: day.child.id))
        }
        let silent = stopped.map {
            WaitsForReader(text: $0.words(visit), action: visit.tr("Look what to do"), address: "/notifier/letters")
        }
        return missed + poor + [silent].compactMap(\.self)
    }

    /// Contracts that wait for the family: a split without a parent's yes, and a prolongation that silence accepts (CE-7, SE-17).
    static func contracts(_ waiting: [Notice], of children: some Sequence<(ChildDay, KidView)>, _ words: Words) -> [WaitsForReader] {
        children.flatMap { day, kid in
            waiting.filter { $0.childID == day.child.id && day.isToday && day.sharing.shows($0) }.compactMap { notice -> WaitsForReader? in
                switch notice.facts {
                case .certificate(.splitWaits(let programme, let parents, let contract)):
                    let text = words.certificate(.splitWaits(programme: programme, parents: parents, contractID: contract))
                    return WaitsForReader(
                        text: "\(kid.childName). \(text).", action: words.tr("Answer"),
                        address: Routes.address("/journal/children/{child}/contracts/{contract}", day.child.id, contract))
                case .enrolment(.prolonged, let programme, let until?):
                    let text = words.tr(
                        "The contract for «%@» goes on by itself unless you refuse it until %@", programme, words.format.date(until))
                    return WaitsForReader(
                        text: "\(kid.childName). \(text).", action: words.tr("Open the contract"),
                        address: Routes.address("/journal/contracts", query: ["tab": "waiting"]))
                default: return nil
                }
            }
        }
    }
}

extension ChildDay {
    /// Whether the latest lesson with an entry in the register was missed without a reason or note, and the child is not in the building.
    fileprivate var isMissed: Bool {
        guard let last = notices.compactMap(\.attendance).max(by: { $0.lessonNumber < $1.lessonNumber }) else { return false }
        if case .inside = presence { return false }
        return last.state == .absent && !absences.contains { $0.contains(last.lessonNumber) }
    }
}
