import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Tables
import Testing

@testable import Identity

@Suite("The desk of a register's keeper", .database(School.migrations)) struct CertificateDeskTests {
    let school = School(database: TestDatabase.current.database)

    private func story(_ tell: @escaping @Sendable (Browser, Registers, TestClient) async throws -> Void) async throws {
        let registers = try await Registers.open(school)
        try await school.withPages { try await tell(registers.signIn($0, "keeper"), registers, $0) }
    }

    @Test("CE-3: a request is activated after a check of the documents, and the page says what Ledger has answered")
    func activation() async throws {
        try await story { keeper, registers, client in
            let anna = try await school.id("P1")
            let page = try await registers.page("P1")
            let mother = try await registers.signIn(client, "olga")
            let form = "/identity/children/\(anna.text)/certificate/particulars"
            let given = ["child-document": "IV-МЮ 654321", "passport": "4510 123456"]
            _ = try await mother.post(form, given)
            let unseen = try await keeper.get(page)
            expect(unseen.status == .ok && !unseen.body.contains("654321"), "it was saved where nothing said that he sees it")
            _ = try await mother.post(form, given.merging(["back": "yes"]) { $1 })
            try await school.hearCertificate(of: "P1", request: "0123456789")
            try await expectEqual(keeper.get("/identity/certificates").location, registers.desk)
            let desk = try await keeper.get(registers.desk).body
            expect(desk.contains("Запросы семей: 1") && desk.contains("Ветрова Анна Михайловна") && !desk.contains("Ёлкин"))

            let seen = try await keeper.get(page).body
            for text in ["7\u{a0}марта 2013", "Школа «Набережная»", "IV-МЮ 654321", "value=\"0123456789\""] {
                #expect(seen.contains(text), "\(text)")
            }
            for text in ["4510 123456", "Ольга", "«Б»", "olga@"] { #expect(!seen.contains(text), "\(text)") }

            let unchecked = try await keeper.post(page + "/activation", ["number": "0123456789"])
            expect(unchecked.status == .unprocessableContent && unchecked.body.contains("после проверки документов"))
            try await expect(keeper.post(page + "/activation", ["number": "123", "checked": "yes"]).body.contains("number-wrong"))
            try await expect(school.take(RegisterCertificate.self).isEmpty)

            for _ in 1...2 {
                try await expectEqual(keeper.post(page + "/activation", ["number": "0123 456 789", "checked": "yes"]).location, page)
            }
            let sent = try await school.take(RegisterCertificate.self)
            let first = try #require(sent.first)
            let expected = RegisterCertificate(
                commandID: first.commandID, personID: anna, registerID: registers.town, action: .activate, number: "0123456789",
                lastDay: Day("2031-03-06"), by: try await school.id("S5"))
            expectEqual(sent, [expected])
            let waiting = try await keeper.get(page).body
            expect(
                waiting.contains("выполняется. Пока ничего не изменилось") && waiting.contains(page + "/answer")
                    && !waiting.contains("Активировать")
            )

            try await school.hearCertificate(
                of: "P1", version: 2, request: "0123456789", answer: CertificateAnswer(commandID: first.commandID, refusal: .numberTaken))
            try await expect(keeper.get(page + "/answer").body.contains("event: change"))
            try await expect(keeper.get(page).body.contains("не выполнено. Этот номер принадлежит другому ребёнку."))
            try await expect(keeper.get(registers.desk).body.contains("Решения, которые не удалось выполнить: 1"))

            _ = try await keeper.post(page + "/activation", ["checked": "yes"])
            let second = try #require(try await school.take(RegisterCertificate.self).first)
            expect(second.number == nil && second.commandID != first.commandID)
            // The state that brings the answer is overtaken by a later one.
            try await school.hearCertificate(of: "P1", version: 4, number: "4702118635", state: .active)
            try await school.hearCertificate(of: "P1", version: 3, answer: CertificateAnswer(commandID: second.commandID))
            let done = try await keeper.get(page).body
            expect(done.contains("4702118635, активирован") && done.contains("Активация — готово.") && !done.contains("Активировать"))
            try await expect(keeper.get(registers.desk).body.contains("Ничего не ждёт решения"))
        }
    }

    @Test("CE-2: a request without a number waits on the keeper's desk, and says so")
    func withoutNumber() async throws {
        try await story { keeper, registers, _ in
            try await school.hearCertificate(of: "P3", request: "")
            let desk: String = try await keeper.get(registers.desk).body
            let child: String = try await keeper.get(try await registers.page("P3")).body
            #expect(desk.contains("Запросы семей: 1") && desk.contains("нужно выдать сертификат"))
            #expect(child.contains("нужно выдать сертификат") && child.contains("/activation"))
        }
    }

    @Test("CE-2: a request is declined with a reason, and numbers that disagree are shown with their sources and settled")
    func declineAndSettlement() async throws {
        try await story { keeper, registers, _ in
            let claims = [
                CertificateClaim(source: .ledger, number: "АБ-17"), .init(source: .journal, number: "1111111111"),
                .init(source: .identity, number: "1111111111"),
            ]
            try await school.hearCertificate(of: "P1", number: "АБ-17", state: .active, claims: claims)
            try await school.hearCertificate(of: "P2", number: "2222222222", state: .active, isShared: true)
            try await school.hearCertificate(of: "P3", request: "3333333333")
            let desk = try await keeper.get(registers.desk).body
            for text in ["АБ-17: внесён сотрудником", "1111111111: введён семьёй, напечатан в выписке", "2222222222 есть и у другого"] {
                #expect(desk.contains(text), "\(text)")
            }
            let requests = desk.firstRange(of: "Запросы семей: 1")
            let disputes = desk.firstRange(of: "Расхождения в номерах: 2")
            try expect(#require(requests).lowerBound < #require(disputes).lowerBound)

            let anna = try await registers.page("P1")
            let pyotr = try await registers.page("P2")
            let semyon = try await registers.page("P3")
            try await expect(keeper.get(anna).body.contains("<option value=\"АБ-17\" selected>"))
            try await expect(keeper.get(pyotr).body.contains("Выдать новый номер"))
            try await expect(keeper.post(semyon + "/decline", ["reason": " "]).body.contains("reason-wrong"))
            try await expect(keeper.post(anna + "/settlement", ["stored": "9999999999"]).body.contains("stored-wrong"))
            try await expect(keeper.post(anna + "/settlement").body.contains("other-number-wrong"))
            _ = try await keeper.post(semyon + "/decline", ["reason": "Принесите свидетельство"])
            _ = try await keeper.post(anna + "/settlement", ["stored": "1111111111"])
            _ = try await keeper.post(anna + "/settlement", ["stored": "АБ-17", "other-number": "5555555555"])
            _ = try await keeper.post(pyotr + "/settlement", ["stored": ""])
            let sent = try await school.take(RegisterCertificate.self)
            expectEqual(sent.map(\.action), [.decline, .settle, .settle, .settle])
            expect(sent.map(\.number) == [nil, "1111111111", "5555555555", nil] && sent.first?.reason == "Принесите свидетельство")
        }
    }

    @Test("CE-2: a keeper finds, opens and issues to the children of his register alone")
    func ownRegister() async throws {
        try await story { keeper, registers, client in
            try await school.hearCertificate(of: "P1", number: "0123456789", state: .issued)
            try await school.hearCertificate(of: "P2", request: "2222222222")
            try await school.hearCertificate(of: "P7", number: "0123456780", state: .active, request: "7777777777")
            func found(_ text: String) async throws -> [String] {
                let query = text.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? ""
                let body = try await keeper.get("\(registers.desk)?q=\(query)").body
                return body.matches(of: /certificates\/[0-9a-f-]{36}"><b>([^<]+)</).map { String($0.output.1) }
            }
            try await expectEqual(found("семен елкин"), ["Ёлкин Семён"])
            try await expectEqual(found("№ 0123 4567"), ["Ветрова Анна Михайловна"])
            try await expectEqual(found("2222222222"), ["Ветров Пётр Михайлович"])
            for text in ["Дальнова", "7777777777", "%", "Ольга", "\\"] { try await expectEqual(found(text), [], "\(text)") }

            let far = try await registers.page("P7")
            for path in [far, far + "/answer", try await registers.page("G1")] { try await expectEqual(keeper.get(path).status, .notFound) }
            for step in ["issue", "activation", "decline", "settlement"] {
                try await expectEqual(keeper.post("\(far)/\(step)", ["checked": "yes", "reason": "нет"]).status, .notFound, "\(step)")
            }
            let issues = "/identity/schools/\(registers.town.text)/certificate-issues/"
            try await expectEqual(keeper.post(issues + registers.alone.text).status, .notFound)

            // Not to who has one, asks for one or is eighteen; and not twice.
            try await expect(keeper.get(registers.desk).body.contains("Выдать всем, у кого нет: 3"))
            try await expectEqual(keeper.post(issues + registers.member.text).location, registers.desk + "?sent=3")
            try await expectEqual(keeper.post(issues + registers.member.text).location, registers.desk + "?sent=0")
            let sent = try await school.take(RegisterCertificate.self)
            let lacking = [try await school.id("P3"), try await school.id("P4"), try await school.id("P5")]
            expect(sent.map(\.personID) == lacking && sent.allSatisfy { $0.action == .issue && $0.number == nil && $0.lastDay != nil })
            try await expect(keeper.get(registers.desk).body.contains("Решений ещё выполняется: 3"))

            // A school in a municipality is no register; one in none is its own.
            let member = try await registers.signIn(client, "member")
            let own = "/identity/schools/\(registers.member.text)/certificates"
            let told = try await member.get(own).body
            #expect(told.contains("Город Приморск") && !told.contains("Ветров"))
            for path in [own + ".xlsx", "\(own)/\(try await school.id("P1").text)", registers.desk] {
                try await expectEqual(member.get(path).status, .notFound, "\(path)")
            }
            let hers = try await registers.signIn(client, "pedagogue").visit("/identity/certificates").body
            #expect(hers.contains("Дальнова Вера") && !hers.contains("Ветров"))

            // Whoever keeps two registers chooses.
            let pedagogue = try await school.id("S7")
            try await school.database.transaction { tx in
                try tx.execute(
                    """
                    insert into role_held (id, person_id, school_id, role)
                    values (\(UUID.v7()), \(pedagogue), \(registers.town), 'registerKeeper')
                    """)
                try RightsOf.changed([pedagogue], in: tx, school.outbox)
            }
            let choice = try await registers.signIn(client, "pedagogue").get("/identity/certificates").body
            #expect(choice.contains(registers.desk) && choice.contains("/identity/schools/\(registers.alone.text)/certificates"))
        }
    }

    @Test("BY-10: a keeper's look at a child is logged with the role that he holds at the municipality")
    func look() async throws {
        try await story { _, _, _ in
            let anna = try await school.id("P1")
            let keeper = try await school.id("S5")
            let now = Date()
            let look = ChildLook(
                viewerID: keeper, childID: anna, permission: "keepCertificates", asGuardian: false, firstAt: now, lastAt: now, times: 1)
            try await school.database.transaction {
                try WhenChildrenAreLookedAt.record([RecordLooks(batchID: .v7(), service: "identity", looks: [look])], in: $0)
            }
            try await expectEqual(school.database.rows("select roles from look", as: [String].self), [["registerKeeper"]])
            expectEqual(LookSection.english(look.permission, service: "identity"), "Certificate")
        }
    }

    @Test("CE-2: a list is previewed, loaded once, and says the same of an unknown child as of another register's")
    func list() async throws {
        try await story { keeper, registers, _ in
            try await school.hearCertificate(of: "P2", number: "2222222222", state: .issued)
            try await school.hearCertificate(of: "P7", number: "7777777777", state: .active)
            let place = "/identity/schools/\(registers.town.text)/certificate-lists"
            func bring(_ content: Data, named name: String = "Реестр.csv") async throws -> String {
                try #require(try await keeper.post(place, [:], file: "file", named: name, content).location)
            }
            let list = """
                ФИО ребёнка;Дата рождения;№ сертификата;Активирован
                Анна Михайловна ВЕТРОВА;7 марта 2013;123456789;Да
                Ветров Петр;01.09.2017;2222-222-222;да
                Лосев Илья Петрович;14.05.2013;5555555555;
                Лосев Илья;14.05.2013;4444444444;
                Дальнова Вера Ильинична;02.02.2015;7777777770;
                Никтова Вера Ильинична;02.02.2015;7777777771;
                Елкин Семен;15.06.2013;7777777777;
                Старшов Иван Ильич;10.01.2005;6666666666;
                Лосев Илья Ильич;31.02.2013;4444444445;

                """
            let address = try await bring(Data(list.utf8))
            let preview = try await keeper.get(address).body
            expect(preview.ranges(of: "В этом реестре нет ребёнка с таким именем").count == 2 && !preview.contains("Дальняя"))
            for text in ["найдите нужного через поиск", "принадлежит другому ребёнку", "исполнилось 18", "31.02.2013", "теряют): 1."] {
                #expect(preview.contains(text), "\(text)")
            }
            #expect(preview.contains("<b>да</b>") && !preview.contains("<b>yes</b>"))
            try await expect(school.take(RegisterCertificate.self).isEmpty)
            _ = try await keeper.post(address)
            let sent = try await school.take(RegisterCertificate.self)
            let children = [try await school.id("P1"), try await school.id("P2"), try await school.id("P5")]
            expect(sent.map(\.personID) == children && sent.map(\.action) == [.activate, .activate, .issue])
            expectEqual(sent.map(\.number), ["0123456789", "2222222222", "5555555555"])
            _ = try await keeper.post(try await bring(Data(list.utf8)))
            try await expect(school.take(RegisterCertificate.self).isEmpty)

            let twice = """
                Фамилия;Имя;Отчество;Дата рождения;Номер сертификата;Статус
                Ёлкин;Семён;;15.06.2013;3333333333;
                Лосев;Илья;Ильич;14.05.2013;3333333333;
                Ветров;Пётр;;01.09.2017;2222222223;
                Ветрова;Анна;;07.03.2013;0123456789;заморожен

                """
            let refused = try await keeper.get(try await bring(Data(twice.utf8))).body
            expectEqual(refused.ranges(of: "Этот номер указан в списке несколько раз").count, 2)
            #expect(refused.contains("У ребёнка другой номер") && refused.contains("напишите «да» или «нет»"))

            // The register's own file is a list that changes nothing.
            try await school.hearCertificate(of: "P1", number: "0123456789", state: .active)
            let file = try await keeper.bytes(registers.desk + ".xlsx")
            let table = try Table(try await TableFile.read(file, name: "register.xlsx"), as: [RegisterList.kind])
            expectEqual(
                table.rows.map { [$0["surname"], $0["birth_date"], $0["certificate"], $0["activated"]] },
                [
                    ["Ветров", "2017-09-01", "2222222222", "нет"], ["Ветрова", "2013-03-07", "0123456789", "да"],
                ])
            _ = try await keeper.post(try await bring(file, named: "register.xlsx"))
            try await expect(school.take(RegisterCertificate.self).isEmpty)
        }
    }

    @Test(
        "CE-2: a number is read in people's spellings, and gets back only the zeros that a spreadsheet can have dropped",
        arguments: [
            ("№ 0123 456-789", "0123456789"), ("123456789", "0123456789"), ("12345678", "0012345678"), ("1234567", nil), ("012345678", nil),
            ("123 456 789", nil), ("01234567890", nil), ("АБ-17", nil), ("", nil),
        ] as [(String, String?)])
    func numbers(_ written: String, _ number: String?) { expectEqual(RegisterList.number(written), number) }
}
