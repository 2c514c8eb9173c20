import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Ledger

extension TwoTreasurers {
    /// Loads each school's weekly statements in any order, one of them late and one twice, and compares the books with the bank.
    func expectBankAgrees() async throws {
        var dice: SeededGenerator = SeededGenerator(seed: history.seed + 2_000)
        for school in MealHistory.schools {
            let owner: SimulatedBank.Party = Self.party(ofSchool: school)
            let inner: [ClosedRange<Int>] = SimulatedBank.weeks.dropFirst().dropLast()
            let busy: ClosedRange<Int>? = inner.first { $0.contains(history.debtsPaidOn) }
            let forgotten: ClosedRange<Int> = try dice.below(2) == 0 ? #require(busy) : inner[dice.below(inner.count)]
            for week in SimulatedBank.weeks.shuffled(using: &dice) where week != forgotten { try await load(week, at: school) }
            try await expectEqual(differences(at: school), expected(at: school, without: forgotten), "school \(school) lacks \(forgotten)")
            for week in [forgotten, try #require(SimulatedBank.weeks.last), forgotten] { try await load(week, at: school) }
            try await expectEqual(differences(at: school), expected(at: school, without: nil), "school \(school)")

            let found: BankAgreement = try await agreement(at: school)
            let balance: Int64 = bank.balance(of: owner, before: MealHistory.lastDay + 1)
            let unclear: Int = bank.payments.count { $0.kind == .unclear && $0.payee == owner }
            expectEqual(found.chains.map { $0.balance?.amount.kopecks }, [balance], "school \(school)")
            expectEqual(found.waitingLines, unclear, "school \(school)")
            let page: String = try await accountants[school].browser.get("/ledger/desk").body
            expectEqual(page.contains("Банк сходится с учётом"), unclear == 0 && expected(at: school, without: nil).isEmpty)

            let id: UUID = canteens.school(school)
            let cash: Money = try await ledger.read { [today] in try DeskBalance.after(today, at: id, in: $0) }
            expectEqual(cash.kopecks, 4 * TwoCanteens.paidIn - (school == 0 ? history.deposit : 0), "the desk of school \(school)")
        }
        for school in MealHistory.schools {
            let id: UUID = canteens.school(school)
            try await expectEqual(ledger.read { try HolderOrder.all(of: id, in: $0).count(where: \.isWaiting) }, 0, "school \(school)")
        }
    }

    private func load(_ week: ClosedRange<Int>, at school: Int) async throws {
        let browser: Browser = accountants[school].browser
        let preview: Browser.Seen = try await browser.post(
            "/ledger/schools/\(canteens.school(school).text)/register-lists", ["about": SchoolBank.choice], file: "file",
            named: "kl_to_1c.txt", bank.statement(of: Self.party(ofSchool: school), for: week))
        _ = try await browser.post(#require(preview.location, "school \(school), days \(week)"))
    }

    private func agreement(at school: Int) async throws -> BankAgreement {
        let id: UUID = canteens.school(school)
        let found: BankAgreement? = try await ledger.read { [today] in try BankAgreement(of: id, on: today, in: $0) }
        return try #require(found)
    }

    /// Returns the sentences that the accountant reads, without their spaces, which differ in sums.
    private func differences(at school: Int) async throws -> [String] {
        try await agreement(at: school).open.map { "\($0.sentence)".filter { !$0.isWhitespace } }.sorted()
    }

    private func expected(at school: Int, without forgotten: ClosedRange<Int>?) -> [String] {
        func sum(_ kopecks: Int64) -> String { "\(Money(kopecks: kopecks))".replacing(".", with: ",").replacing("-", with: "−") + " ₽" }
        let owner: SimulatedBank.Party = Self.party(ofSchool: school)
        var sentences: [String] = []
        if let forgotten {
            let days: String = "\(TwoCanteens.day(forgotten.lowerBound).dotted) – \(TwoCanteens.day(forgotten.upperBound).dotted)"
            let moved: Int64 =
                bank.balance(of: owner, before: forgotten.upperBound + 1) - bank.balance(of: owner, before: forgotten.lowerBound)
            sentences.append(
                "The statement of account …\(owner.account.suffix(4)) for \(days) is missing: the balance has changed by \(sum(moved)).")
        }
        for payment in bank.payments where payment.kind == .order {
            let order: String = "Order no. \(payment.number) of \(TwoCanteens.day(payment.day).dotted)"
            let ordered: Int64 = mistake?.number == payment.number ? mistake?.ordered ?? 0 : payment.kopecks
            if forgotten?.contains(payment.day) == true {
                if [payment.payer, payment.payee].contains(owner) {
                    sentences.append("\(order) for \(sum(ordered)) is in no statement.")
                }
            } else if payment.payer == owner, ordered != payment.kopecks {
                sentences.append("\(order) is for \(sum(ordered)), but the bank has paid \(sum(payment.kopecks)).")
            }
        }
        return sentences.map { $0.filter { !$0.isWhitespace } }.sorted()
    }
}
