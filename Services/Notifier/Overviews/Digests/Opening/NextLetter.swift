import Directory
import Foundation
import Kernel

/// When a reader can count on his next digest. A request or a low balance leads a letter only if it cannot wait until then.
struct NextLetter: Sendable {
    let moment: Date
    /// For how many school days the money must last until then.
    let schoolDays: Int
    private let zone: SchoolZone

    /// - Parameter nextSchoolDay: a day without lessons may bring no daily digest.
    init(for guardian: DueGuardian, nextSchoolDay: Day?) {
        let isWeekly: Bool = guardian.choice.rhythm == .weekly
        zone = guardian.zone
        moment = zone.date(isWeekly ? guardian.day + 7 : nextSchoolDay ?? guardian.day + 1, guardian.choice.sendAt)
        schoolDays = isWeekly ? 5 : 1
    }

    /// Whether a matter is a request or a low balance for which the next letter comes in time.
    func isInTime(for matter: Matter, _ account: ChildAccount?) -> Bool {
        switch matter.weight {
        case .lackOfMoney, .lowMoney:
            guard let account, !matter.notices.contains(where: \.isUnpaidMeal) else { return matter.weight == .lowMoney }
            return account.free >= .zero && account.forecast?.schoolDays ?? schoolDays >= schoolDays
        case .answer: return matter.notices.compactMap(\.lastDayToAnswer).allSatisfy { zone.start(of: $0 + 1) > moment }
        default: return false
        }
    }
}
