import Foundation
import Kernel

/// What a school's standing lists have given each pupil. The list that was sent last counts, as it does in Ledger (IN-4).
struct SentBalances {
    private(set) var amounts: [UUID: Money] = [:]
    private(set) var formerNumbers: [UUID: String] = [:]
    let setAside: SetAsideRows

    /// - Parameter lists: the newest first.
    init(_ lists: [OpeningList]) {
        setAside = SetAsideRows(lists)
        for row in lists.reversed().filter(\.stands).flatMap(\.rows) {
            guard let person = row.personID else { continue }
            amounts[person] = row.amount
            if let number = row.formerNumber { formerNumbers[person] = number }
        }
    }

    /// Whether a row gives its pupil another balance or another former number than he has.
    func isChanged(_ person: UUID, by amount: Money, formerNumber: String?) -> Bool {
        amounts[person] != amount || replacedNumber(of: person, by: formerNumber) != nil
            || formerNumber != nil && formerNumbers[person] == nil
    }

    /// Returns the former number that a pupil loses by a row with this one.
    func replacedNumber(of person: UUID, by number: String?) -> String? {
        guard let number, let known = formerNumbers[person] else { return nil }
        return OpeningRoll.withoutZeros(known) == OpeningRoll.withoutZeros(number) ? nil : known
    }

    /// Whether a draft changes nothing for any of its pupils, and no set-aside row.
    func isRepeated(by draft: OpeningList) -> Bool {
        !draft.rows.contains { row in
            setAside.change(by: row.asideID, amount: row.amount, isPosted: row.personID != nil) != .zero
                || row.personID.map { isChanged($0, by: row.amount, formerNumber: row.formerNumber) } == true
        }
    }
}
