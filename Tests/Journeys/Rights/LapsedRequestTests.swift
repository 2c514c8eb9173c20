import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Identity
@testable import Ledger

@Suite("Requests that lapse with a parent's rights", .serialized) struct LapsedRequestTests {
    private static func askForMoney(at school: RightsSchool) async throws -> UUID {
        try await school.topUp(3000)
        try await school.send(as: "FATHER", "/ledger/children/\(school.boy)/cash-outs", school.payoutForm(3000))
        return try #require(try await school.rows(at: "ledger", "select id from cash_out", as: UUID.self).first)
    }

    @Test("BY-04: a request lapses on the day of an ending dated ahead, and is booked once if the bank has paid it") func ahead()
        async throws
    {
        try await RightsSchool.with { school in
            let payment = "/ledger/schools/\(school.school)/cash-outs/\(try await Self.askForMoney(at: school).text)/payment"
            try await school.send(as: "HEAD", "\(school.fathersPage)/rights", school.courtPaper(from: school.today + 2))
            let job = LapseCashOuts(context: JobContext(school.portal.six.member("ledger").parts))
            try await expectEqual(job.round(at: Date() + 86_400), 0)
            try await expectEqual(school.money(), [3000, 3000])
            try await expectEqual(job.round(at: Date() + 2 * 86_400), 1)
            try await expectEqual(school.money(), [3000, 0])
            try await expect(school.browser("HEAD").post(payment, ["paper": "17"]).body.contains("Заявление утратило силу"))
            for _ in 1...2 { try await school.send(as: "HEAD", payment, ["paper": "17", "sent": "yes"]) }
            try await expectEqual(school.money(), [0, 0])
        }
    }

    @Test("BY-04: a lapsed request that the bank has paid is booked into debt when the released money is gone") func spent() async throws {
        try await RightsSchool.with { school in
            let requests = "/ledger/schools/\(school.school)/cash-outs"
            let lapsed = try await Self.askForMoney(at: school)
            try await school.endFathersRights()
            try await school.send(as: "MOTHER", "/ledger/children/\(school.boy)/cash-outs", school.payoutForm(1000))
            let waiting = try await school.rows(at: "ledger", "select id from cash_out where state = 'asked'", as: UUID.self)
            try await school.send(as: "HEAD", "\(requests)/\(try #require(waiting.first).text)/payment", ["paper": "18"])
            try await school.send(as: "HEAD", "\(requests)/\(lapsed.text)/payment", ["paper": "17", "sent": "yes"])
            try await expectEqual(school.money(), [-1000, 0])
        }
    }

    @Test("BY-04: a request with a payment order waits with a warning, and its order is not given out again") func ordered() async throws {
        try await RightsSchool.with { school in
            let request = try await Self.askForMoney(at: school)
            try await school.portal.six.member("ledger").database.execute(
                """
                insert into payout_order
                values (\(request), \(school.id("demo")), \(school.id("BOY")), 1, current_date, 300000, '', '', '', '', '', '', '',
                    \(school.id("HEAD")), now())
                """)
            try await school.endFathersRights()
            let payout = "/ledger/schools/\(school.school)/payouts/\(request.text)"
            for address in ["/ledger/cash-outs", payout] {
                try await expect(school.page(as: "HEAD", address).contains("Права заявителя прекращены"))
            }
            try await expect(school.browser("HEAD").get("\(payout)/order.txt").body.contains("Заявление утратило силу"))
            try await expectEqual(school.money(), [3000, 3000])
            try await school.send(as: "HEAD", "\(payout)/payment", ["paper": "1"])
            try await expectEqual(school.money(), [0, 0])
        }
    }

    @Test("ID-30: a father's request to erase a leaver's data lapses, and does not return with his rights") func erasure() async throws {
        try await RightsSchool.with { school in
            try await school.send(as: "HEAD", "/identity/people/\(school.boy)/leaving", ["left": school.today.iso])
            try await school.portal.at("identity") { tx, _ in
                try RequestDeletion(personID: school.id("BOY"), by: school.id("FATHER"), now: Date()).run(in: tx)
            }
            try await school.endFathersRights()
            let corrected = try await school.browser("HEAD").post("\(school.fathersPage)/rights", school.courtPaper(from: school.today + 1))
            expect(corrected.status == .unprocessableContent && corrected.body.contains("Не сохранено"))
            try await school.send(as: "HEAD", "\(school.fathersPage)/rights/restoration")
            let identity = school.portal.six.member("identity")
            try await expectEqual(CarryOutDeletions(now: Date() + DeletionRule.term + 60).run(identity.database, identity.outbox), 0)
            try await expectEqual(school.rows(at: "identity", "select refused from deletion_request", as: String.self), ["rightsEnded"])
        }
    }
}
