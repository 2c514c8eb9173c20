import Events
import Foundation
import Kernel
import Support
import Testing
import Web

@testable import Notifier

@Suite("A class's meal that a tutor confirmed") struct ConfirmedMealTests {
    private let day = SchoolZone.moscow.day(of: Date(timeIntervalSince1970: 1_795_168_020))

    private func lunch(hoursAfterMidnight hours: Double, till: String = "") -> Notice {
        let bill = Notice.Bill(tillName: till, items: [], amount: Money(roubles: 128))
        return Notice(
            id: .v7(), childID: .v7(), schoolID: nil, day: day, at: SchoolZone.moscow.start(of: day) + hours * 3600, audience: .family,
            topic: .meals, facts: .purchase(bill, kind: .collective, meal: "lunch"), version: 1)
    }

    @Test("is told without a time, which one from a till keeps") func words() {
        let words = Words(catalogue: Catalogue(), language: .russian, zone: .moscow)
        expectNil(words.time(of: lunch(hoursAfterMidnight: 17)))
        expectEqual(words.time(of: lunch(hoursAfterMidnight: 12.5, till: "Касса 1")), "12:30")
    }

    @Test("AC-08: costs the family what budget and subsidies did not pay, and a refund to the budget is no news") func budget() {
        let sale = SaleCompleted.example
        let notice = WhenSomethingHappens.notice(of: sale, version: 1)
        let words = Words(catalogue: Catalogue(), language: .english, zone: .moscow)
        expect(
            notice.listedAmount == Money(kopecks: 7_450) && words.line(notice, isWoman: true, showsMoney: true).contains("budget paid 20"))
        let refund = RefundPosted.example
        expectEqual(WhenSomethingHappens.notice(of: refund, day: day, version: 1).listedAmount, Money(kopecks: 1_500))
        let budgets = RefundPosted(
            refundID: .v7(), chargeID: .v7(), saleID: .v7(), personID: .v7(), amount: Money(kopecks: 2_000), kind: .collective,
            what: "Обед",
            reason: "", askedBy: .v7(), confirmedBy: .v7(), postedAt: refund.postedAt, account: refund.account, budget: refund.budget)
        #expect(WhenSomethingHappens.notice(of: budgets, day: day, version: 1).isEnded)
    }

    @Test(
        "is on the line of the day only when confirmed in the hours of that meal",
        arguments: [(9.1, false), (12.5, true), (17, false), (36.5, false)])
    func line(hours: Double, isDrawn: Bool) {
        expectEqual(lunch(hoursAfterMidnight: hours).isTimely(in: .moscow), isDrawn)
        #expect(lunch(hoursAfterMidnight: hours, till: "Касса 1").isTimely(in: .moscow))
    }
}
