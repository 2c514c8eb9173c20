import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("Automatic top-up", .database(LedgerService.migrations)) struct AutoTopUpTests {
    let family = PayingFamily()
    private var school: SchoolOfTests { family.school }

    private func begin(cap: Int64 = 5000) async throws {
        try await family.open()
        try await family.agree(school.mother, cap: cap)
    }

    @Test(
        "a low balance is announced, debited three hours later as a card payment, and told",
        arguments: [AgreeToAutoTopUp.Source.card, .sbp])
    func wholeWay(source: AgreeToAutoTopUp.Source) async throws {
        try await family.open()
        try await family.agree(school.mother, source: source)
        for hours in [0, 2.9] { try await family.round(at: hours) }
        await expectEqual(family.debits, 0)
        for hours in [3.0, 4, 30] { try await family.round(at: hours) }
        try await expectEqual(family.balance(), .roubles(500))
        try await expectEqual(family.told(), ["warning", "debited"])
        try await expectEqual(school.database.rows("select by_sbp from card_payment", as: Bool.self), [source == .sbp])
        try await expect(school.firstDifference() == nil)
    }

    @Test("the notice of a night's warning runs from the morning, by the school's clock") func night() throws {
        let zone: SchoolZone = try #require(SchoolZone("Asia/Kamchatka"))
        func at(_ minutes: Int) -> Date { zone.start(of: school.today) + Double(minutes) * 60 }
        for (announced, due) in [(0, 600), (419, 600), (420, 600), (1259, 1439), (1260, 2040)] {
            expectEqual(AutoTopUpRules.due(announcedAt: at(announced), in: zone), at(due))
        }
    }

    @Test(
        "what happens between warning and debit prevents the debit",
        arguments: ["stopped", "guardianshipEnded", "accountClosed", "shopChanged", "termsChanged", "paid", "late"])
    func prevented(by cause: String) async throws {
        try await begin()
        try await family.round(at: 0)
        let school: SchoolOfTests = school
        if cause == "guardianshipEnded" { try await family.give(school.mother, [], version: 2) }
        if cause == "paid" { try await school.topUp(school.masha, 300) }
        try await school.database.transaction { tx in
            switch cause {
            case "stopped":
                try AutoTopUp.stop(of: school.mother, for: school.masha, in: tx, school.outbox, at: school.now)
            case "accountClosed":
                try WhenPupilAppears(pupil: school.pupil(school.masha, number: 1, version: 2, ended: true), version: 2)
                    .react(in: tx, school.outbox, at: school.now)
            case "shopChanged":
                try tx.execute("insert into card_shop (number, sealed_secret, changed_at) values ('7', '', now())")
                _ = try tx.chooseShop("7", for: school.school)
            case "termsChanged": try tx.set(CardTerms(fee: 150), of: school.school, at: school.now)
            default: break
            }
        }
        try await family.round(at: cause == "late" ? 24 : 3)
        await expectEqual(family.debits, 0)
        let step: String = cause == "accountClosed" ? "paused" : "ended"
        let next: [String] = cause == "paid" ? [] : cause == "late" ? ["warning"] : ["\(step) \(cause)"]
        try await expectEqual(family.told(), ["warning"] + next)
        let methods: [String] = try await school.database.rows(
            "select method from auto_top_up where state = 'ended' and method is not null", as: String.self)
        #expect(methods.isEmpty)
    }

    @Test("a guardianship that ends while the balance is high ends it for good") func guardianship() async throws {
        try await begin()
        try await school.topUp(school.masha, 400)
        try await family.round(at: 0)
        try await family.give(school.mother, [], version: 2)
        try await family.round(at: 0.1)
        try await family.give(school.mother, [school.masha], version: 3)
        try await family.spend(400, day: 1)
        try await family.live(day: 1)
        try await expectEqual(family.told(), ["ended guardianshipEnded"])
    }

    @Test("nobody is debited who could not be warned, and the other parent steps in") func unwarned() async throws {
        try await begin()
        try await family.agree(family.father, at: 0.01)
        try await family.round(at: 0.1, isWarned: false)
        try await family.round(at: 3.1)
        await expectEqual(family.debits, 0)
        try await family.round(at: 6.1)
        try await expectEqual(family.payers(), [family.father])
    }

    @Test("the cap holds under new terms too, is told once, and opens with the school's month")
    func cap() async throws {
        try await begin(cap: 1200)
        for day in 0...3 {
            if day == 2 { try await family.agree(school.mother, cap: 1400, source: .saved, at: 46) }
            try await family.live(day: day)
            try await family.spend(500, day: day + 1)
        }
        try await expectEqual(family.told(), ["warning", "debited", "warning", "debited", "capReached"])
        // 23:47 on 30 November in Moscow, and an hour later, when it is still November by UTC.
        try await family.round(at: 251)
        try await expectEqual(family.told().last, "capReached")
        try await family.round(at: 252)
        try await expectEqual(family.told().last, "warning")
    }

    @Test("two parents do not both pay for one low balance, and take turns") func twoParents() async throws {
        try await begin()
        try await family.agree(family.father, below: 1000, at: 0.01)
        for day in 1...2 { try await family.live(day: day) }
        try await expectEqual(family.payers(), [school.mother])
        try await family.spend(400, day: 3)
        try await family.live(day: 3)
        try await expectEqual(family.payers(), [school.mother, family.father])
    }

    @Test(
        "a refusal is handled by its reason",
        arguments: [
            (["permission_revoked"], ["warning", "ended revoked"]),
            (["card_expired"], ["warning", "ended unusable"]),
            (["forbidden"], ["warning", "ended shopRefused"]),
            (["insufficient_funds"], ["warning", "refused notEnoughMoney", "warning", "debited"]),
            (
                ["call_issuer", "insufficient_funds"],
                ["warning", "refused declined", "warning", "ended notEnoughMoney"]
            ),
            (["issuer_unavailable"], ["warning", "warning", "debited"]),
        ] as [([String], [String])])
    func refusals(_ reasons: [String], _ told: [String]) async throws {
        try await begin()
        await family.acquirer.refuseDebits(reasons)
        for hours in [0, 3.0, 3.1, 6.1, 24, 27, 48, 51] { try await family.round(at: hours) }
        try await expectEqual(family.told(), told)
        try await expectEqual(family.balance(), .roubles(told.last == "debited" ? 500 : 0))
    }

    @Test("a debit whose answer was lost is found, also days after its key is forgotten")
    func lostAnswer() async throws {
        try await begin()
        try await family.round(at: 0)
        await family.acquirer.plan([.answer])
        try await family.round(at: 3)
        await family.acquirer.forgetKeys()
        await family.acquirer.lose(10)
        for day in 1...3 { try await family.live(day: day) }
        try await expectEqual(family.told(), ["warning"])
        await family.acquirer.beGood()
        try await family.live(day: 4)
        await expectEqual(family.debits, 1)
        try await expectEqual(family.balance(), .roubles(500))
    }

    @Test("a debit that never arrived is not sent again: a new one has its own warning") func lostQuestion()
        async throws
    {
        try await begin()
        try await family.round(at: 0)
        await family.acquirer.plan([.question])
        for hours in [3, 3.1, 8, 9.1] { try await family.round(at: hours) }
        await expectEqual(family.debits, 0)
        try await family.live(day: 1)
        try await expectEqual(family.told(), ["warning", "refused", "warning", "debited"])
    }

    @Test("after the database went back, lost debits are credited and counted, and the payer is asked")
    func wentBack() async throws {
        try await begin(cap: 1000)
        try await family.round(at: 0)
        // What the lost days did: the announced debit, and a further one.
        let (announced, method) = try #require(
            try await school.database.rows(
                "select d.id, a.method from auto_debit d join auto_top_up a on a.id = d.top_up_id", as: UUID.self,
                String.self
            ).first)
        for (id, hours) in [(announced, 3.0), (UUID.v7(), 27)] {
            await family.acquirer.setClock(family.moment(hours))
            _ = try await family.acquirer.debit(
                CardDebit(id: id, total: .roubles(500), description: "", method: method, receipt: nil))
        }
        await family.acquirer.forgetKeys()
        let lost = DateInterval(start: family.moment(1), end: family.moment(50))
        let school: SchoolOfTests = school
        try await school.database.transaction { try LedgerService.afterLosing(lost, in: $0, outbox: school.outbox) }
        try await family.round(at: 50)
        try await AskAboutPayments(settle: family.settle, logger: family.settle.logger).round(at: family.moment(50))
        try await family.round(at: 50.1)
        try await expectEqual(family.balance(), .roubles(1000))
        try await family.spend(1000, day: 3)
        try await family.live(day: 3)
        try await school.database.transaction { try AutoTopUp.resume(of: school.mother, for: school.masha, in: $0) }
        try await family.live(day: 4)
        try await expectEqual(family.told(), ["warning", "paused", "debited", "debited", "capReached"])
        await expectEqual(family.debits, 2)
    }

    @Test("nothing is sent from restored tables before the watch has looked at them") func unweighed() async throws {
        try await begin()
        try await family.round(at: 0)
        try await school.database.execute(
            "insert into database_history (origin, timeline, epoch) values ('1/1', '1', 1)")
        try await family.round(at: 3)
        await expectEqual(family.debits, 0)
    }

    @Test("a mother reads the terms, agrees, links her card and stops it; the terms stay") func pages() async throws {
        let emulator = try await Emulator()
        try await Cabinet.story(school, settings: emulator.settings) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let mother: Browser = try await cabinet.mother()
            let path = "/ledger/children/\(school.masha.text)/auto-top-up"
            try await expect(mother.get("/ledger/money").body.contains(path))
            try await expect(
                mother.get(path + "?below=300&amount=500&cap=400").body.contains("Лимит не может быть меньше")
            )
            let terms = "не больше 900\u{a0}₽ за календарный месяц"
            try await expect(mother.get(path + "?below=300&amount=500&cap=900").body.contains(terms))
            var form: [String: String] = [
                "id": UUID.v7().text, "below": "300", "amount": "500", "cap": "900", "source": "card",
            ]
            _ = try await mother.post(path, form)
            try await expect(school.database.rows("select terms from auto_top_up", as: String.self).isEmpty)
            form["agrees"] = "yes"
            for _ in 1...2 { try await expectEqual(mother.post(path, form).location, path + "/bank?go=1") }
            try await expect(mother.get(path + "/bank?go=1").body.contains("Банк ещё не подтвердил привязку"))
            let bank: [String] = try await school.database.rows("select link_at from auto_top_up", as: String.self)
            expectEqual(bank.count, 1)
            try await emulator.payer(try #require(bank.first), says: "pay")
            let linked: String = try await mother.get(path + "/bank").body
            expect(
                linked.contains("Автопополнение включено") && linked.contains("···· 4477") && linked.contains(terms))
            #expect(!linked.contains("превысит ваш лимит"))
            try await school.database.execute(
                """
                insert into auto_debit
                    (id, top_up_id, account_id, by_id, amount, fee, state, announced_at, due_at, sent_at, month)
                select id, id, account_id, by_id, amount, 0, 'paid', agreed_at, agreed_at, agreed_at,
                    \(Month(of: school.today).first)
                from auto_top_up
                """)
            try await expect(mother.get(path).body.contains("превысит ваш лимит"))
            _ = try await mother.post(path + "/stop", [:])
            try await expect(mother.get(path).body.contains("Автопополнение отключено. Вы его отключили."))
            let kept: [String] = try await school.database.rows("select terms from auto_top_up", as: String.self)
            expect(kept.joined().contains(terms) && kept.joined().contains("Деньги списывает") && kept.joined().contains("перевыпустит"))
        }
    }
}
