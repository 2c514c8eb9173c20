import Events
import Foundation
import Kernel
import Postgres

/// What replacing one caterer by another from a day does to a school's admissions (CT-6). The preview and the saving both use it.
struct CatererChange: Sendable {
    struct Request: Sendable, Equatable {
        let former: UUID
        let successor: UUID
        let first: Day
    }

    /// The former caterer's admission after the change. It ends on the day before, unless it has ended earlier.
    let ended: Admission
    /// The successor's admission after the change. One that he has for that day stays, and his next one is brought forward.
    let begun: Admission
    /// The admissions that the change leaves alone.
    let others: [Admission]

    /// - Throws: `ChangeAdmissions.Refused`.
    init(_ request: Request, among all: [Admission], now: Date, in tx: borrowing Transaction) throws {
        let first: Day = request.first
        guard let name: String = try Admission.caterers(in: tx).first(where: { $0.id == request.successor })?.name else {
            throw ChangeAdmissions.Refused.noCaterer
        }
        guard request.former != request.successor else { throw ChangeAdmissions.Refused.sameCaterer }
        let earlier: [Admission] = all.filter { $0.days.catererID == request.former && $0.days.first < first }
        guard let former: Admission = earlier.max(by: { $0.days.first < $1.days.first }) else {
            throw ChangeAdmissions.Refused.notAdmittedBefore
        }
        let last: Day = min(former.days.last ?? first, first - 1)
        let coming: [Admission] = all.filter { $0.days.catererID == request.successor && first <= $0.days.last ?? first }
        let own: Admission? = coming.min { $0.days.first < $1.days.first }
        ended = Admission(
            id: former.id, catererName: former.catererName,
            days: CatererAdmission(catererID: request.former, first: former.days.first, last: last),
            areRolesDecided: former.areRolesDecided && last == former.days.last)
        begun = Admission(
            id: own?.id ?? .v7(at: now), catererName: name,
            days: CatererAdmission(catererID: request.successor, first: min(first, own?.days.first ?? first), last: own?.days.last),
            areRolesDecided: own?.areRolesDecided ?? false)
        others = all.filter { $0.id != former.id && $0.id != own?.id }
    }
}
