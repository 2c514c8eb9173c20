import Directory
import Foundation
import Kernel
import Postgres

/// Whom a cashier means: the holder of a card, or, where it was forgotten at home, a pupil by his surname or account number.
enum FindBuyer {
    enum Found: Sendable {
        case one(ChildRecord)
        /// Several pupils match; the cashier chooses one.
        case several([ChildRecord])
        case nobody
    }

    /// How many matching pupils the cashier is shown.
    static let maximumMatches = 12

    static func find(_ text: String, school: UUID, in transaction: borrowing Transaction) throws -> Found {
        if let number = try? CardNumber(text), let person = try KnownCard.holder(of: number, in: transaction),
            let child = try Directory.child(person, in: transaction), child.schoolID == school
        {
            return .one(child)
        }
        let words = text.folded.split(whereSeparator: \.isWhitespace)
        let digits = text.groupedDigits
        guard let first = words.first, first.count > 1 || digits != nil else { return .nobody }
        let found = try Directory.pupils(ofSchool: school, in: transaction).filter { child in
            if child.accountNumber == digits || child.pupilCode.lowercased() == first { return true }
            guard let name = child.name else { return false }
            let parts = [name.surname, name.given].map(\.folded)
            return words.allSatisfy { word in parts.contains { $0.hasPrefix(word) } }
        }
        switch found.count {
        case 0: return .nobody
        case 1: return .one(found[0])
        default: return .several(Array(found.prefix(maximumMatches)))
        }
    }

    /// The pupil who was chosen from a list.
    static func person(_ id: UUID, school: UUID, in transaction: borrowing Transaction) throws -> Found {
        guard let child = try Directory.child(id, in: transaction), child.schoolID == school, !child.hasLeft else { return .nobody }
        return .one(child)
    }
}
