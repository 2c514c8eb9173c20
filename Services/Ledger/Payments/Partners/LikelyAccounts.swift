import Directory
import Foundation
import Kernel
import Postgres

/// Proposes accounts for an unclear payment, each with its reasons.
///
/// Ledger knows no pupil's name (D-05), so a name in the purpose proposes nothing by itself. What does is the payer's
/// earlier payments, the digits and codes in the purpose, and a debt of this very sum.
struct LikelyAccounts {
    /// The strongest first.
    enum Reason: Int, Sendable, CaseIterable {
        case formerNumber = 32
        case named = 16
        case samePayer = 8
        case oneDigitOff = 4
        case sameDebt = 2
        /// Proposes nothing alone: a class has thirty accounts.
        case classNamed = 1
    }

    struct Proposal: Sendable, Equatable {
        let number: String
        let className: ClassName?
        let isOpen: Bool
        let reasons: [Reason]
        let debt: Money
        /// What a leaver's payment gives back to the school.
        let writtenOff: Money
    }

    private struct Candidate: Record {
        let child: UUID
        let number: String
        let pupilCode: String
        let isOpen: Bool
        let debt: Money

        init(row: DatabaseRow) throws {
            child = try row["person_id"]
            number = try row["number"]
            pupilCode = try row["pupil_code"]
            isOpen = try row["is_open"]
            debt = try row["debt"]
        }
    }

    static let maximumCount = 5
    let payment: ListedPayment

    func proposals(in tx: borrowing Transaction) throws -> [Proposal] {
        let paidBefore: Set<String> = Set(try payment.ofSamePayer(limit: 100, in: tx).flatMap(\.holders))
        let words: [String] = payment.words.purpose.foldedWords
        let numbers: Set<String> = Self.numbers(in: words).union([payment.account])
        let found: [(candidate: Candidate, reasons: [Reason])] = try candidates(in: tx).compactMap { candidate in
            var reasons: [Reason] = payment.formerAccounts.contains(candidate.number) ? [.formerNumber] : []
            if numbers.contains(candidate.number) || words.contains(candidate.pupilCode.folded) {
                reasons.append(.named)
            } else if numbers.contains(where: { Self.isOneSlip($0, from: candidate.number) }) {
                reasons.append(.oneDigitOff)
            }
            // A bank that pays in its own name for everybody tells nothing by it.
            if paidBefore.count <= 8, paidBefore.contains(candidate.number) { reasons.append(.samePayer) }
            if candidate.debt == payment.amount { reasons.append(.sameDebt) }
            return reasons.isEmpty ? nil : (candidate, reasons)
        }
        let children: [ChildRecord] = try Directory.children(found.map(\.candidate.child), in: tx)
        let proposals: [Proposal] = try found.map { candidate, reasons in
            let className: ClassName? = children.first { $0.id == candidate.child }?.className
            let isNamed: Bool = className.map { Self.names($0, words) } ?? false
            let losses: [WrittenOffDebt] = try candidate.isOpen ? [] : WrittenOffDebt.all(of: candidate.number, in: tx)
            return Proposal(
                number: candidate.number, className: className, isOpen: candidate.isOpen,
                reasons: reasons + (isNamed ? [.classNamed] : []), debt: max(.zero, candidate.debt),
                writtenOff: losses.map(\.amount).total)
        }
        func rank(_ proposal: Proposal) -> (Int, String) {
            (-proposal.reasons.map(\.rawValue).reduce(0, +), proposal.number)
        }
        return Array(proposals.sorted { rank($0) < rank($1) }.prefix(Self.maximumCount))
    }

    /// Returns the accounts that the purpose names, in the order in which it has their numbers.
    func named(in tx: borrowing Transaction) throws -> [String] {
        let digits: String = payment.words.purpose.filter(\.isNumber)
        func place(_ number: String) -> String.Index { digits.range(of: number)?.lowerBound ?? digits.endIndex }
        return try proposals(in: tx).filter { $0.reasons.contains(.named) }.map(\.number).sorted { place($0) < place($1) }
    }

    /// Returns the payments that wait at an account's school and name it, or get it proposed.
    static func waiting(for account: Account, in tx: borrowing Transaction, at now: Date) throws -> [ListedPayment] {
        let queue = try PaymentQueue(at: account.schoolID, in: tx, at: now)
        var found: [ListedPayment] = queue.ready.filter { $0.account == account.number }
        for (place, payment) in queue.unclear.map(\.payment).enumerated() {
            if payment.account == account.number {
                found.append(payment)
            } else if place < PaymentQueueView.maximumRows {
                let proposals: [Proposal] = try LikelyAccounts(payment: payment).proposals(in: tx)
                if proposals.contains(where: { $0.number == account.number }) { found.append(payment) }
            }
        }
        return found
    }

    private func candidates(in tx: borrowing Transaction) throws -> [Candidate] {
        try tx.records(
            """
            select m.person_id, m.number, m.pupil_code, m.is_open,
                (select coalesce(sum(d.amount), 0) from service_due d
                    where d.account_id = m.id and d.state = 'due')::bigint - m.balance as debt
            from meals_account m where m.school_id = \(payment.school)
            """, as: Candidate.self)
    }

    /// Returns the runs of nine to eleven digits, also those that are written in groups.
    static func numbers(in words: [String]) -> Set<String> {
        var found: Set<String> = []
        for start in words.indices {
            var digits = ""
            for (place, word) in words[start...].prefix(5).enumerated() {
                let part: Substring = place == 0 ? word.drop(while: \.isLetter) : word[...]
                guard !part.isEmpty, part.allSatisfy({ $0.isASCII && $0.isNumber }) else { break }
                digits += part
                if (9...11).contains(digits.count) { found.insert(digits) }
            }
        }
        return found
    }

    /// Whether one digit is wrong, missing or too many, or two neighbours have changed places.
    static func isOneSlip(_ written: String, from number: String) -> Bool {
        var left: ArraySlice<UInt8> = ArraySlice(written.utf8)
        var right: ArraySlice<UInt8> = ArraySlice(number.utf8)
        while let digit = left.first, digit == right.first {
            left.removeFirst()
            right.removeFirst()
        }
        while let digit = left.last, digit == right.last {
            left.removeLast()
            right.removeLast()
        }
        return max(left.count, right.count) == 1 || left.count == 2 && left.elementsEqual(right.reversed())
    }

    /// Whether the words have a class, as «5А» or «5 "А"».
    private static func names(_ className: ClassName, _ words: [String]) -> Bool {
        let name: String = className.compact.foldedWords.joined()
        return words.contains(name) || zip(words, words.dropFirst()).contains { $0 + $1 == name }
    }
}
