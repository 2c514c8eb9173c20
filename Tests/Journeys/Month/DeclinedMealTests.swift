import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Canteen
@testable import Ledger

@Suite("Eaten meals that the account cannot pay, or that were refunded") struct DeclinedMealTests {
    private typealias School = MonthSchool

    private struct Recounted: Decodable {
        struct Row: Decodable {
            let id: String
        }

        struct Group: Decodable {
            let id: String
            let rows: [Row]
        }

        struct Recharge: Decodable {
            let action: String
            let rows: [Row]
        }

        let groups: [Group]
        let decisions: String
        let recharge: Recharge?
    }

    private struct Refunds: Decodable {
        struct Group: Decodable {
            let id: String
            let seen: String
            let confirmPath: String
            let refusePath: String

            var form: [String: String] { ["group": id, "seen": seen, "why": "Не ела"] }
        }

        let groups: [Group]
    }

    /// Spends all of a pupil's 5,000 roubles on 1 October.
    private static func impoverish(_ pupil: School.Pupil, _ school: School) async throws {
        school.setClock(School.october(1))
        try await school.sell(lunchFor: 500_000 + (pupil == .primary ? School.prices.primary : 0), to: pupil, on: School.october(1))
        try await expectEqual(balance(pupil, school), 0)
    }

    private static func balance(_ pupil: School.Pupil, _ school: School) async throws -> Int64? {
        try await school.site.ledger.database.read { try $0.account(of: school.id(pupil), at: school.site.now)?.balance.kopecks }
    }

    private static func expectAgreement(_ school: School) async throws {
        try await school.sumUp()
        try await school.site.canteen.database.read { tx in
            try expectEqual(MonthAgreement(of: BookedMonth.of(school.id, Month(of: School.october(1)), in: tx), in: tx).state, .agrees)
        }
    }

    @Test("AC-11, SM-3: under a late rate a free meal overdraws an empty account, and the recount repays it") func lateRate() async throws {
        try await School.run { school, readers in
            try await Self.impoverish(.primary, school)
            try await school.save(.primary, rates: [(1, 7_109), (2, 6_500)])
            school.setClock(School.october(2))
            try await school.confirm(.lunch, of: [.primary], in: school.junior, on: School.october(2))
            try await expectEqual(Self.balance(.primary, school), -609)
            try await expectEqual(readers.accountant.declinedMeals(at: school.canteen("month/checks?month=2026-10")), [])
            try await school.save(.primary, rates: [(1, 7_109)])
            try await readers.accountant.applyProposedRecount(at: school.ledger("recount"), reason: "Новая норма")
            try await school.site.deliver()
            try await expectEqual(Self.balance(.primary, school), 0)
            try await Self.expectAgreement(school)
        }
    }

    @Test("AC-11, D-02, SM-12: a declined meal is listed unless a till sold it, and is dismissed or charged once")
    func listed() async throws {
        try await School.run { school, readers in
            try await Self.impoverish(.paying, school)
            for day in [2, 5, 6].map(School.october) {
                school.setClock(day)
                try await school.confirm(.lunch, of: [.paying], in: school.senior, on: day)
            }
            try await school.sell(lunchFor: School.prices.lunch, to: .paying, on: School.october(6))
            let checks: String = school.canteen("month/checks?month=2026-10")
            let form: String = school.canteen("month/declined?month=2026-10")
            let listed: [UUID] = try await readers.accountant.declinedMeals(at: checks)
            try #require(listed.count == 2)
            try await expectEqual(readers.accountant.declinedMeals(at: form), listed)
            try await expect(readers.accountant.get(school.ledger("recount")).body.contains(form))
            try await expect(!readers.accountant.get(form).body.contains(School.Pupil.paying.surname))
            let named: String = try await readers.director.get(checks).body
            expect(named.contains(School.Pupil.paying.surname) && !named.contains(form))
            try await expect(readers.director.post(form, ["decision": "charge", "charge": listed[0].text]).status != .seeOther)

            try await readers.accountant.decideDeclined([listed[0]], "dismiss", at: form)
            try await expectEqual(readers.accountant.declinedMeals(at: checks), [listed[1]])
            try await expectEqual(readers.accountant.declinedMeals(at: checks, dismissed: true), [listed[0]])
            // The document has come late, and pays 82 of the 110 roubles from 5 October.
            try await school.give(.poor, to: .paying, from: 5)
            try await expect(readers.accountant.get(form).body.contains("сейчас семья заплатила бы 28"))
            // A page that was drawn before the dismissal still has both meals ticked.
            try await readers.accountant.decideDeclined(listed, "charge", at: form)
            try await school.site.deliver(times: 2)
            try await expectEqual(Self.balance(.paying, school), -11_000 - 2_800)
            try await expectEqual(readers.accountant.declinedMeals(at: checks, dismissed: true), [listed[0]])
            for _ in 1...2 {
                try await readers.accountant.decideDeclined(listed, "charge-dismissed", at: form)
                try await school.site.deliver(times: 2)
                try await expectEqual(Self.balance(.paying, school), -11_000 - 11_000 - 2_800)
            }
            try await expectEqual(readers.accountant.declinedMeals(at: checks), [])
            try await Self.expectAgreement(school)
        }
    }

    @Test("AC-12: a meal that was refunded as not eaten is charged again once, when a second person confirms it")
    func again() async throws {
        try await School.run { school, readers in
            let accountant: Browser = readers.accountant
            school.setClock(School.october(2))
            try await school.confirm(.lunch, of: [.paying], in: school.senior, on: School.october(2))
            try await school.give(.poor, to: .paying, from: 1)
            let page: String = school.ledger("recount")
            let found: Recounted = try await accountant.monthPage(page, as: Recounted.self)
            let group: Recounted.Group = try #require(found.groups.first)
            let uneaten: [String: String] = ["group": group.id, "row": group.rows[0].id, "choice": "uneaten", "reason": "Не ела"]
            try await expectEqual(accountant.post(found.decisions, uneaten).status, .seeOther)
            func waiting() async throws -> Refunds.Group {
                let groups: [Refunds.Group] = try await readers.director.monthPage("/ledger/refunds", as: Refunds.self).groups
                expectEqual(groups.count, 1)
                return try #require(groups.first)
            }
            let refund: Refunds.Group = try await waiting()
            try await expectEqual(readers.director.post(refund.confirmPath, refund.form).status, .seeOther)
            try await school.site.deliver()

            for isConfirmed in [false, true] {
                let offered: Recounted.Recharge = try #require(try await accountant.monthPage(page, as: Recounted.self).recharge)
                for _ in 1...2 {
                    try await expectEqual(accountant.post(offered.action, ["refund": offered.rows[0].id, "why": "Ела"]).status, .seeOther)
                }
                let asked: Refunds.Group = try await waiting()
                try await expectEqual(accountant.post(asked.confirmPath, asked.form).status, .unprocessableContent)
                try await school.site.deliver()
                try await expectEqual(Self.balance(.paying, school), 500_000)
                for _ in 1...2 { _ = try await readers.director.post(isConfirmed ? asked.confirmPath : asked.refusePath, asked.form) }
                try await school.site.deliver()
            }
            let told: [MealRechargeConfirmed] = try await school.site.ledger.database.read {
                try Recharge.told(KeysetPage(limit: 9), in: $0)
            }
            try await school.site.hear(#require(told.first))
            try await school.site.deliver()
            try await expectEqual(Self.balance(.paying, school), 500_000 - 2_800)
            try await expect(accountant.monthPage(page, as: Recounted.self).recharge == nil)
            let act: Money = try await school.site.ledger.database.read {
                try $0.supplierAct(of: school.id, month: Month(of: School.october(1))).total
            }
            expectEqual(act.kopecks, School.prices.lunch)
            try await Self.expectAgreement(school)
        }
    }
}
