import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal
@testable import JournalSupplementary

/// Contracts that a certificate pays, from the family's and the organisation's pages to what Ledger is asked.
@Suite("Contracts that wait for Ledger", .serialized, .database(JournalService.migrations)) struct ContractFundingTests {
    private let palace = Palace(places: 1)
    private var school: School { palace.school }
    private var ledger: LedgerDouble { LedgerDouble(palace: palace) }

    private func card(_ contract: UUID) -> String { "/journal/children/\(school.masha.text)/contracts/\(contract.text)" }
    private func sum(_ kopecks: Int64) -> String { Format(.russian).money(Money(kopecks: kopecks)) }

    private func filed() async throws -> UUID {
        try #require(try await school.database.rows("select id from study_application where state = 'filed'", as: UUID.self).first)
    }

    /// The mother applies and the head confirms.
    private func confirmed(_ mother: Browser, _ head: Browser, agreed: String? = nil) async throws -> UUID {
        let form = palace.form(agreed.map { ["agreed-\(palace.group.text)": $0] } ?? [:])
        try await expectEqual(mother.post(palace.applying, form).status, .seeOther)
        let application = try await filed()
        for _ in 1...2 {
            let answer = try await head.post("\(palace.desk)/\(application.text)/confirmation")
            expectEqual(answer.location, "\(palace.desk)?done=confirmed&detail=held")
        }
        return .derived(from: application, "contract")
    }

    private func stays() async throws -> [String] {
        try await school.database.rows("select from_on || ' ' || until_on from study_group_member order by 1", as: String.self)
    }

    private func contract(_ id: UUID) async throws -> StudyContract {
        try #require(try await school.database.read { try StudyContract.found("c.id = \(id)", in: $0).first })
    }

    @Test("CE-6, SE-05, ID-39: before applying a family reads both years' split and its data, and the organisation reads the one number")
    func applying() async throws {
        try await ledger.open()
        try await palace.on("2026-09-01") { [self] mother, head in
            try await ledger.setTerms(years: [:])
            let unknown = try await mother.get(palace.applying)
            #expect(unknown.body.contains("пока неизвестно") && !unknown.body.contains("name=\"agreed-"))
            #expect(!unknown.body.contains("вы соглашаетесь"))
            try await ledger.setTerms(version: 3)
            let unissued = try await mother.get(palace.applying)
            for text in [sum(333_333), sum(477_890), "если сертификат выдадут", "value=\"1493.04\"", "вы соглашаетесь"] {
                #expect(unissued.body.contains(text), "\(text)")
            }
            try await palace.hear(
                CertificateAccountChanged(
                    personID: school.masha, version: 1, registerID: school.school, number: "4702118635", state: .issued))
            try await school.database.execute(
                """
                insert into application_data (guardian_id, child_id, passport, version)
                values (\(school.mother), \(school.masha), '4510 123456', 1)
                """)
            let page = try await mother.get(palace.applying)
            Palace.isWhole(page)
            for text in [482_637, 333_333, 149_304, 597_362, 477_890, 119_472, 622_110].map(sum) + ["4510 123456", "4702118635"] {
                #expect(page.body.contains(text), "\(text)")
            }
            #expect(
                page.body.contains("name=\"agreed-\(palace.group.text)\" value=\"1493.04\"") && !page.body.contains("name=\"certificate\""))
            #expect(!page.body.contains("если сертификат выдадут"))
            try await ledger.setTerms(isCapReached: true, version: 4)
            let capped = try await mother.get(palace.applying)
            expect(
                capped.body.contains("Достигнут лимит") && !capped.body.contains(sum(333_333)) && !capped.body.contains("name=\"agreed-"))

            #expect(page.body.contains("name=\"with-data\"") && !unknown.body.contains("name=\"with-data\""))
            try await expectEqual(mother.post(palace.applying, palace.form()).status, .seeOther)
            let unshown = try await head.get(palace.desk).body
            #expect(unshown.contains("4702118635") && !unshown.contains("4510 123456"), "no page has shown her what goes with it")
            try await school.database.execute("delete from study_application")

            let sent = palace.form(["agreed-\(palace.group.text)": "1493.04", "with-data": "yes"])
            try await expectEqual(mother.post(palace.applying, sent).status, .seeOther)
            let application = try await filed().text
            let own = try await mother.get("/journal/children/\(school.masha.text)/applications/\(application)")
            Palace.isWhole(own)
            expect(own.body.contains(sum(149_304)) && own.body.contains("4510 123456") && own.body.contains("8\u{a0}сентября"))
            try await expectEqual(head.get("/journal/applications").location, palace.desk)
            let desk = try await head.get(palace.desk)
            Palace.isWhole(desk)
            for text in [
                "4702118635", "4510 123456", "ответить по 8\u{a0}сентября", "/ledger/schools/\(palace.id.text)/certificate-register",
            ] {
                #expect(desk.body.contains(text), "\(text)")
            }
            #expect(!desk.body.contains("0512345678"), "what was typed is not the child's number")
            try await expectEqual(head.post("\(palace.desk)/\(application)/confirmation").location, "\(palace.desk)?done=inactive")
        }
        try await palace.on("2026-09-09") { [self] _, head in
            let desk = try await head.get(palace.desk)
            #expect(desk.body.contains("срок ответа истёк"))
        }
    }

    @Test("CE-7: the last place is held, an answer in the next month enrols from the first day, and a later price changes nothing")
    func held() async throws {
        try await ledger.open()
        try await palace.activate()
        try await palace.activate(school.egor, number: "4702118635")
        try await palace.on("2026-09-30") { [self] mother, head in
            let id = try await confirmed(mother, head, agreed: "5000")
            try await expect(stays().isEmpty)
            try await expect(ledger.published(EnrolmentChanged.self, about: id).isEmpty)
            try await expect(head.get(palace.desk).body.contains("средства резервируются"))
            try await expect(mother.get(palace.applying).body.contains("сейчас мест нет"))
            let egors = UUID.v7()
            try await school.database.execute(
                """
                insert into study_application (id, group_id, organisation_id, person_id, certificate, full_name, born_on, by_organisation,
                    filed_by, filed_at)
                values (\(egors), \(palace.group), \(palace.id), \(school.egor), '', 'Агапов Егор', '2013-01-01', false, \(UUID.v7()), now())
                """)
            try await expectEqual(head.post("\(palace.desk)/\(egors.text)/confirmation").location, "\(palace.desk)?done=full")

            try await school.database.execute("update programme set price = 5, hours = 1, payment = 'paid'")
            try await expectEqual(ledger.round(at: Date()), 0)
            try await expectEqual(ledger.round(at: Date() + FundingRequests.patience + 1), 1, "unanswered, it is sent again")
            let requests = try await ledger.published(FundingRequested.self, about: id)
            expect(requests.map(\.version) == [1, 1] && requests.allSatisfy { $0.wholePrice.kopecks == 1_080_000 && $0.hours == 72 })
            let request = try await ledger.request(id)
            expect(request.agreedParentsPart == Money(roubles: 5000) && request.guardianID == school.mother)
            for _ in 1...2 { try await ledger.answer(request, at: try Palace.noon("2026-10-02")) }
            try await expectEqual(stays(), ["2026-09-30 2026-12-31"])
            let told = try await ledger.published(EnrolmentChanged.self, about: id)
            expect(told.map(\.state) == [.enrolled] && told.allSatisfy { $0.isCertified && $0.day.iso == "2026-10-02" })
            try await expectEqual(ledger.round(at: Date() + 3 * FundingRequests.patience), 0)
        }
    }

    @Test("CE-7, CE-13: a refusal frees the place and says why, and a reserve that comes after a withdrawal enrols nobody")
    func freed() async throws {
        try await ledger.open()
        try await palace.activate()
        try await palace.on("2026-11-20") { [self] mother, head in
            let refused = try await confirmed(mother, head)
            try await ledger.answer(try await ledger.request(refused), .refused, refusal: .cap)
            for seen in [try await mother.get(card(refused)), try await head.get(palace.desk), try await head.get(palace.book)] {
                #expect(seen.body.contains("Достигнут лимит"))
            }
            try await expectEqual(ledger.published(FundingRequested.self, about: refused).count, 1)
            try await ledger.answer(try await ledger.request(refused), .reserved, version: 2)
            try await expect(ledger.request(refused).isWithdrawn, "what Ledger reserves on second thought goes back")

            let withdrawn = try await confirmed(mother, head)
            let first = try await ledger.request(withdrawn)
            try await expectEqual(mother.post("\(card(withdrawn))/refusal").location, "\(card(withdrawn))?done=refused")
            try await ledger.answer(first, .reserved)
            let last = try await ledger.request(withdrawn)
            expect(last.isWithdrawn && last.version == 2)

            let rejected = try await confirmed(mother, head)
            try await expectEqual(head.post("\(palace.book)/\(rejected.text)/end", ["reason": "Ошибка"]).status, .seeOther)
            try await expect(stays().isEmpty)
            for (id, states) in [(refused, []), (withdrawn, []), (rejected, [EnrolmentState.rejected])] {
                try await expectEqual(ledger.published(EnrolmentChanged.self, about: id).map(\.state), states)
            }
        }
    }

    @Test("CE-7: a greater part waits seven working days for the parent's yes to that very sum")
    func consent() async throws {
        try await ledger.open()
        try await palace.activate()
        let september = try Palace.noon("2026-09-01")
        try await palace.on("2026-09-01") { [self] mother, head in
            let id = try await confirmed(mother, head)
            try await ledger.answer(try await ledger.request(id), balance: 333_333, at: september)
            try await expect(head.get(palace.desk).body.contains("по 10\u{a0}сентября"))
            try await ledger.round(at: september + 9 * 86_400)
            try await expect(contract(id).failure == nil)
            try await ledger.round(at: september + 10 * 86_400)
            try await expectEqual(contract(id).failure, .unanswered)
            try await expect(ledger.request(id).isWithdrawn)
            try await expectEqual(mother.post("\(card(id))/consent", ["part": "1493.04"]).location, "\(card(id))?done=changed")
            let again = try await confirmed(mother, head, agreed: "1493.03")
            try await ledger.answer(try await ledger.request(again), balance: 333_333, at: september)
        }
        try await palace.on("2026-09-08") { [self] mother, head in
            let id = try await school.database.rows("select id from study_contract where closed_on is null", as: UUID.self)[0]
            let first = try await ledger.request(id)
            try await expectEqual(head.post("\(card(id))/consent", ["part": "1493.04"]).status, .notFound)
            try await expectEqual(mother.post("\(card(id))/consent", ["part": "1000"]).location, "\(card(id))?done=changed")
            for _ in 1...2 {
                try await expectEqual(mother.post("\(card(id))/consent", ["part": "1493.04"]).location, "\(card(id))?done=agreed")
            }
            // Ledger's word about the first request comes once more, as it does when Ledger says everything again.
            try await ledger.answer(first, balance: 333_333, version: 2)
            try await expectEqual(contract(id).term.waitsFor, .ledger)
            let second = try await ledger.request(id)
            expect(second.version == 2 && second.agreedParentsPart.kopecks == 149_304 && second.from.iso == "2026-09-08")
            try await ledger.answer(second, balance: 333_333, version: 3)
            try await expectEqual(stays(), ["2026-09-08 2026-12-31"])
        }
    }

    @Test("CE-10, CE-12: silence agrees to a known price only, an undelivered share grows, and a termination takes the month's end")
    func later() async throws {
        try await ledger.open()
        try await palace.activate()
        try await palace.on("2026-09-01") { [self] mother, head in _ = try await confirmed(mother, head, agreed: "1493.04") }
        try await ledger.reserveAll()
        let id = try await school.database.rows("select id from study_contract", as: UUID.self)[0]
        try await palace.on("2026-11-20") { [self] mother, head in
            let own = "\(palace.book)/\(id.text)"
            Palace.isWhole(try await head.get(own))
            for (month, percent, status) in [
                ("2026-10-01", "25", HTTPResponse.Status.seeOther), ("2026-10-01", "25", .seeOther),
                ("2026-10-01", "20", .unprocessableContent),
                ("2026-12-01", "10", .unprocessableContent), ("2026-11-01", "101", .unprocessableContent), ("2026-11-01", "50", .seeOther),
            ] {
                let form = ["month": month, "percent": percent, "whole-group": percent == "50" ? "yes" : ""]
                try await expectEqual(head.post("\(own)/undelivered", form).status, status, "\(month) \(percent)")
            }
            let shares = try await ledger.request(id)
            expect(shares.version == 3 && shares.undelivered.map { "\($0.month) \($0.percent)" } == ["2026-10-01 25", "2026-11-01 50"])

            try await school.database.execute("update programme set price = 1080001")
            try await expectEqual(head.post("\(palace.book)/prolongation").location, "\(palace.book)?prolonged=1&full=0&held=1")
            let dearer = try await ledger.request(.derived(from: id, "prolonged"))
            expectEqual(dearer.agreedParentsPart, .zero)
            try await ledger.answer(dearer, .refused, refusal: .noNominal)
            try await school.database.execute("update programme set price = 1080000")
            try await expectEqual(head.post("\(palace.book)/prolongation").location, "\(palace.book)?prolonged=1&full=0&held=1")
            let next = UUID.derived(from: id, "prolonged 2")
            try await expectEqual(ledger.request(next).agreedParentsPart.kopecks, 119_472)
            try await ledger.reserveAll(at: try Palace.noon("2026-11-23"))
            try await expectEqual(ledger.published(EnrolmentChanged.self, about: next).map(\.objectionUntil?.iso), ["2026-11-30"])
            try await expectEqual(stays(), ["2026-09-01 2027-05-31"])

            for done in ["terminated&detail=ending", "over"] {
                try await expectEqual(mother.post("\(card(id))/refusal").location, "\(card(id))?done=\(done)")
            }
            try await expectEqual(stays(), ["2026-09-01 2026-11-30"])
            let ended = try await ledger.request(id)
            let prolongation = try await ledger.request(next)
            expect(ended.endsOn?.iso == "2026-11-30" && !ended.isWithdrawn && prolongation.isWithdrawn)
            try await expectEqual(ledger.published(EnrolmentChanged.self, about: id).last?.until.iso, "2026-11-30")
            try await expect(mother.post(palace.applying, palace.form()).body.contains("уже есть договор"))
        }
    }

    @Test("CE-7: a family that was never asked is not said to have agreed to less, and the organisation reads who refused")
    func unasked() async throws {
        try await ledger.open()
        try await palace.activate()
        try await palace.on("2026-09-01") { [self] mother, head in
            let id = try await confirmed(mother, head)
            try await ledger.answer(try await ledger.request(id), balance: 333_333, at: try Palace.noon("2026-09-01"))
            try await expect(head.get(palace.desk).body.contains("на которую согласилась семья"))
            // As after an enrolment on the organisation's initiative.
            try await school.database.execute("update contract_funding set guardian_id = null")
            try await expect(head.get(palace.desk).body.contains("Нужно согласие родителей на доплату"))
            try await expect(mother.get(card(id)).body.contains("Ребёнка записала организация"))
            try await expectEqual(mother.post("\(card(id))/refusal").status, .seeOther)
            try await expect(head.get(palace.book).body.contains("По решению семьи"))
        }
    }

    @Test("SE-14, CE-7: the first page says that contracts end, and a prolongation waits for its yes beyond the holidays")
    func yearsEnd() async throws {
        try await ledger.open()
        try await palace.activate()
        try await palace.on("2026-09-01") { [self] mother, head in
            _ = try await confirmed(mother, head, agreed: "1493.04")
            try await ledger.reserveAll()
            try await expect(!head.get(palace.desk).body.contains("не продлено"))
        }
        try await palace.on("2026-12-28") { [self] _, head in
            let desk: Browser.Seen = try await head.get(palace.desk)
            Palace.isWhole(desk)
            for text in ["заканчиваются 31\u{a0}декабря, через 3", "Продлить 1", "\(palace.book)/prolongation"] {
                #expect(desk.body.contains(text), "\(text)")
            }
        }
        try await palace.on("2027-01-11") { [self] _, head in
            let desk: String = try await head.get(palace.desk).body
            #expect(desk.contains("Договоры закончились 31"))
        }
        let first: UUID = try await school.database.rows("select id from study_contract", as: UUID.self)[0]
        let next: UUID = .derived(from: first, "prolonged")
        try await palace.on("2026-12-26") { [self] _, head in
            try await expectEqual(head.post("\(palace.book)/prolongation").status, .seeOther)
            let desk: String = try await head.get(palace.desk).body
            #expect(!desk.contains("не продлено"))
        }
        try await ledger.answer(try await ledger.request(next), .needsConsent, at: try Palace.noon("2026-12-26"))
        try await ledger.round(at: try Palace.noon("2027-01-14"))
        try await expect(contract(next).failure == nil)
        try await ledger.round(at: try Palace.noon("2027-01-15"))
        try await expectEqual(contract(next).failure, .unanswered)
    }

    /// Masha studies from 1 October, and has the only place.
    private func enrolled() async throws -> UUID {
        try await ledger.open()
        try await palace.activate()
        try await palace.on("2026-10-01") { [self] mother, head in _ = try await confirmed(mother, head) }
        try await ledger.reserveAll()
        return try #require(try await school.database.rows("select id from study_contract", as: UUID.self).first)
    }

    private func taken(after days: Int = 0) async throws -> Int? {
        try await school.database.read { [palace] in try ProgrammeGroup.one(palace.group, on: School.today + days, in: $0)?.taken }
    }

    @Test(
        "a pupil who leaves his school stops paying with his last month, and his seat is free after seven days",
        arguments: [(0, "2026-11-30"), (-19, "2026-10-31"), (-25, "2026-10-31")])
    func leaver(day: Int, lastDay: String) async throws {
        let id = try await enrolled()
        try await school.order([(day, nil)])
        try await ledger.round(at: School.noon + 6.9 * 86_400)
        try await expectEqual(ledger.request(id).endsOn, nil)
        try await expectEqual(taken(), 1)
        try await ledger.round(at: School.noon + 12 * 86_400)
        try await expectEqual(ledger.request(id).endsOn?.iso, lastDay)
        try await expectEqual(taken(), 0)
        try await expectEqual(school.publishedDays(in: palace.group), ["-50…\(day - 1)"])
    }

    @Test("a leaving that is cancelled within seven days changes no contract; a later cancellation names the programme")
    func cancelledLeaving() async throws {
        let id = try await enrolled()
        let before = try await contract(id)
        try await school.order([(-3, nil)])
        try await palace.on("2026-11-21") { [self] mother, _ in
            try await expect(mother.get(card(id)).body.contains("Если приказ не отменят"))
        }
        await #expect(throws: EnrolChild.Refused.full) {
            try await school.database.transaction { [palace, school] tx in
                try EnrolChild(
                    contract: .v7(), group: try AppliedGroup.one(palace.group, in: tx), child: school.egor, certificate: "",
                    fullName: "Егор", term: StudyTerm(starts: School.today, ends: School.today + 30), by: palace.head
                ).run(at: School.noon, in: tx)
            }
        }
        try await school.order([], after: 6)
        try await ledger.round(at: School.noon + 8 * 86_400)
        try await expectEqual(contract(id), before)
        try await expectEqual(ledger.published(FundingRequested.self, about: id).count, 1)
        try await expectEqual(school.publishedDays(in: palace.group), ["-50…41"])

        try await school.order([(0, nil)])
        try await ledger.round(at: School.noon + 8 * 86_400)
        try await school.order([], after: 9)
        try await expectEqual(school.outgoing(SeatsLost.self).map(\.titles), [["Робототехника"]])
        try await expectEqual(school.publishedDays(in: palace.group), ["-50…-1", "9…10"], "the rest of the month is paid for")
    }

    @Test("an application does not hold while its child is away or its parent has no rights, and the other parent can apply")
    func lapsedApplication() async throws {
        try await ledger.open()
        try await palace.activate()
        let father = UUID.v7()
        try await school.setRights(of: father, lastDay: nil, version: 1)
        try await school.serve { [self] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let head = try await school.reader(palace.head, client)
            _ = try await school.reader(father, client, kids: [school.masha]).post(palace.applying, palace.form())
            let id = try await filed()
            let page = "/journal/children/\(school.masha.text)/applications/\(id.text)"
            let confirmation = "\(palace.desk)/\(id.text)/confirmation"
            try await school.order([(0, nil)])
            try await expectEqual(head.post(confirmation).location, "\(palace.desk)?done=lapsed")
            try await school.order([])
            try await expect(head.get(palace.desk).body.contains(confirmation))

            try await school.setRights(of: father, lastDay: -1, version: 2)
            try await expect(!head.get(palace.desk).body.contains(confirmation))
            try await expectEqual(head.post(confirmation).location, "\(palace.desk)?done=lapsed")
            try await expect(mother.get(page).body.contains("больше не представляет ребёнка"))
            _ = try await mother.post(palace.applying, palace.form())
            try await expect(filed() != id)
        }
        try await school.database.transaction { [school] tx in
            try CertificateProtection(presence: .name, codeWordHash: nil, born: School.today - 4_000)
                .save(school.masha, by: father, at: School.noon, in: tx)
            let days = [School.today - 1, School.today]
            let allowed = try days.map { try CertificateProtection.of(school.masha, on: $0, in: tx)?.presence }
            expectEqual(allowed, [.name, .forbidden])
        }
        try await school.order([(0, nil)])
        try await ledger.round(at: School.noon + 8 * 86_400)
        try await expectEqual(school.database.rows("select distinct state from study_application", as: String.self), ["withdrawn"])
    }

    @Test("SE-02: the budget pays as many free programmes at a time as the terms say, and no money moves")
    func programmes() async throws {
        try await ledger.open()
        try await palace.activate()
        try await ledger.setTerms(programmes: 1)
        let chess = UUID.v7()
        let group = UUID.v7()
        let running = UUID.v7()
        try await school.database.transaction { [palace] tx in
            try tx.execute("update programme set payment = 'free', price = 0")
            try tx.execute(
                """
                insert into programme (id, organisation_id, title, direction, from_age, until_age, payment)
                values (\(chess), \(palace.other), 'Шахматы', 'sport', 10, 14, 'free')
                """)
            try tx.execute(
                """
                insert into programme_group (id, programme_id, title, starts_on, ends_on, places)
                values (\(group), \(chess), 'Первая', '2026-09-01', '2026-12-31', 5)
                """)
            try tx.execute(
                """
                insert into study_contract (id, group_id, organisation_id, person_id, certificate, full_name, starts_on, ends_on, made_by, made_at)
                values (\(running), \(group), \(palace.other), \(palace.school.masha), '', 'x', '2026-09-01', '2026-12-31', \(palace.head), now())
                """)
        }
        try await palace.on("2026-11-20") { [self] mother, head in
            try await expect(mother.get(palace.applying).body.contains("столько бюджетных программ"))
            try await expectEqual(mother.post(palace.applying, palace.form()).status, .seeOther)
            let application = try await filed()
            let confirmation = "\(palace.desk)/\(application.text)/confirmation"
            try await expectEqual(head.post(confirmation).location, "\(palace.desk)?done=programmes")
            try await expectEqual(mother.post("\(card(running))/refusal").location, "\(card(running))?done=terminated")
            try await expectEqual(head.post(confirmation).location, "\(palace.desk)?done=confirmed")
            try await expectEqual(stays(), ["2026-11-20 2026-12-31"])
            try await expect(ledger.published(FundingRequested.self, about: .derived(from: application, "contract")).isEmpty)
        }
    }
}
