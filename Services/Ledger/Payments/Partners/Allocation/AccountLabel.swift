import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What tells an accountant whose an account is. The name is on a page of Canteen, because Ledger keeps none (D-05).
struct AccountLabel: Encodable, Sendable, Equatable {
    let numberText: String
    /// The class and the pupil code.
    let whose: String
    /// Nil unless he is a pupil of the reader's school.
    let namePath: String?

    init(_ number: String, at school: UUID, _ visit: Visit, in tx: borrowing Transaction) throws {
        numberText = number.spacedNumber
        guard let account = try tx.accounts(.code(number), at: visit.now).first, !account.isStaff else {
            whose = visit.tr("member of staff")
            namePath = nil
            return
        }
        let isHere: Bool = account.schoolID == school && account.isOpen
        let place: String? = try isHere ? Directory.children([account.personID], in: tx).first?.className?.text : visit.tr("former pupil")
        whose = [place, "\(visit.tr("pupil code")) \(account.pupilCode)"].compactMap(\.self).joined(separator: ", ")
        namePath = isHere ? Routes.address("/canteen/children/{child}/account-owner", account.personID) : nil
    }
}
