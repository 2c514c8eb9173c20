import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Identity

@Suite("The alphabetical book and the school's export", .database(School.migrations)) struct AlphabeticalBookTests {
    private let school = School(database: TestDatabase.current.database)

    @Test("MV-1, MV-2: old numbers come by a list and take precedence; after К-41 Козлова gets К-42, and none is given twice")
    func numbers() async throws {
        try await school.office { office in
            let browser = office.browser
            func bring(_ list: String) async throws -> String {
                try #require(
                    try await browser.post("\(office.path)/book-lists", [:], file: "file", named: "Книга.csv", Data(list.utf8)).location)
            }
            let list = try await bring(
                """
                № личного дела;ФИО;Дата рождения;Адрес
                в 1;Ветрова Анна Михайловна;07.03.2013;ул. Речная, 5
                К-41;Куликов Иван Петрович;01.01.2001;
                Е-5;Елкин Семен;16.06.2013;

                """)
            let preview = try await browser.get(list).body
            for text in ["Куликов Иван", "Ветров Пётр (В-1 → В-2)", "другая дата рождения"] { #expect(preview.contains(text), "\(text)") }
            try await expectEqual(office.file("P1"), "В-2")
            _ = try await browser.post(list)
            try await expectEqual([office.file("P1"), office.file("P2"), office.file("P3")], ["В-1", "В-2", "Е-1"])
            try await expect(browser.get(try await bring("Личное дело;ФИО\nВ-7;Ветрова Анна\n")).body.contains("закреплён номер В-1"))

            func admit(_ name: String, _ number: String) async throws -> String {
                let child = ["surname": name, "birth": "03.02.2013", "number": number, "class": "7Б", "order": number]
                return String(try #require(try await office.order(.enrolment, on: 0, child).location).prefix { $0 != "?" })
            }
            _ = try await browser.post(try await admit("Козлова Вера Ильинична", "P8") + "/cancellation", ["keep": ""])
            _ = try await admit("Котов Илья Ильич", "P9")
            try await expectEqual([office.file("P8"), office.file("P9")], ["К-42", "К-43"])
            let entry = "\(office.path)/alphabetical-book/\(try await school.id("P9").text)"
            let round = PublishPersonalFiles(context: JobContext(school.database, school.outbox))
            try await expect(round.round() >= 5)
            try await expect(browser.post(entry, ["file": "к42"]).body.contains("id=\"file-wrong\""))
            try await expectEqual(browser.post(entry, ["file": "К-50", "address": "пер. Тихий, 1"]).status, .seeOther)
            try await expect(office.told().contains { $0.fileNumber == "К-50" })
            try await expectEqual([round.round(), round.round()], [1, 0])
            let files = try await school.database.read { try PublishPersonalFiles.page(KeysetPage(limit: 100), in: $0) }
            expectEqual(Set(files.map(\.number)).intersection(["В-1", "К-43", "К-50"]), ["В-1", "К-50"])

            let found = try await browser.get("\(office.path)/alphabetical-book?q=50").body
            #expect(found.contains("пер. Тихий, 1") && !found.contains("Козлова"))
            let printed = try await PrintedText.pages(of: try await browser.bytes("\(office.path)/alphabetical-book.pdf")).joined()
            for text in ["В-1", "Речная", "К-42", "Котов", "07.03.2013"] { #expect(printed.contains(text), "\(text)") }
        }
    }

    @Test("EX-3: the head's export is logged, has only the school's own contacts, and is read by our importer") func export() async throws {
        try await school.office { office in
            let address = "\(office.path)/export.zip"
            try await expect(office.browser.get(address).status != .ok)
            try await school.open([
                ("staff.csv", "school,staff_number,surname,given_name,gender,role\ndemo,S9,Главная,Нина,f,director\n"),
                (
                    "family.csv",
                    "Класс;ФИО ученика;Дата рождения;ФИО матери;Телефон матери\n7Б;Лосев Фёдор Ильич;03.02.2013;Лосева Анна Петровна;89160000007\n"
                ),
            ])
            try await school.give("S9", login: "glavnaya")
            try await school.database.execute("update contact set phone = '+79169999999'")
            let head = Browser(await office.browser.sameClient)
            _ = try await Story(school: school).signIn(head, "glavnaya")
            let zip = try #require(Archive(try await head.bytes(address)))
            let files = try ["classes.csv", "pupils.csv", "guardians.csv", "staff.csv"].map { name in
                (name: name, text: String(decoding: try #require(try zip.content(of: name)), as: UTF8.self))
            }
            #expect(files.contains { $0.text.contains("8 916 000-00-07") } && !files.contains { $0.text.contains("999") })
            let report = try await school.open(files)
            #expect(report.badLines.isEmpty && [report.pupils, report.guardians, report.staff].allSatisfy { $0.added == 0 })
            expect(report.pupils.unchanged == 4 && report.guardians.unchanged + report.guardians.changed == 4)

            func text(_ name: String, in zip: Archive) throws -> String {
                String(decoding: try #require(try zip.content(of: name)), as: UTF8.self)
            }
            let workbook: Data = try #require(try zip.content(of: "guardians.xlsx"))
            let again = try Roster(try TableFile(workbook, name: "guardians.xlsx"), as: [.guardians])
            #expect(again.bad.isEmpty && again.guardians.map(\.content.contact.phone).contains("+79160000007"))
            expectEqual(PhoneNumber("'+375291234567")?.text, "+375291234567", "as our CSV writes a foreign number")
            let accounts: [String] = try await school.database.rows(
                """
                select u.account_number || ';' || u.pupil_code from pupil u join person p on p.id = u.person_id
                where p.surname = 'Лосев'
                """, as: String.self)
            let account: String = try #require(accounts.first)
            try expect(text("account-owners.csv", in: zip).contains("\(account);Лосев Фёдор Ильич;7Б;ученик;"))
            try expect(!text("leavers-guardians.csv", in: zip).contains("Лосева"))

            let taken = RecordExport(
                exportID: .v7(), schoolID: office.id, takenBy: try await school.id("S9"), service: "journal", fileName: "oneroster.zip",
                at: Date())
            for _ in 1...2 { try await school.database.transaction { try WhenFileLeaves.record(taken, in: $0) } }
            let log = try await school.database.read { try AuditLog(schools: [office.id]).run(in: $0) }.filter {
                $0.action == .schoolExported
            }
            expectEqual(log.map { $0.detail["file"] }, ["oneroster.zip", "identity-\(office.today.iso).zip"])

            try await school.database.execute(
                """
                with child as (update person set ended = true, ended_by = 'page' where surname = 'Лосев' returning id),
                    gone as (update pupil set ended = true where person_id in (table child) returning person_id)
                insert into contract (id, child_id, guardian_id, signed_on, entered_by, entered_at)
                select gen_random_uuid(), g.child_id, g.guardian_id, '2026-09-02', g.guardian_id, now()
                from gone join guardianship g on g.child_id = gone.person_id
                """)
            let later: Archive = try #require(Archive(try await head.bytes(address)))
            try expect(
                text("account-owners.csv", in: later).contains("\(account);Лосев Фёдор Ильич;;выбывший ученик;"))
            try expect(text("leavers-guardians.csv", in: later).contains("8 916 000-00-07"))
            try expect(!text("guardians.csv", in: later).contains("Лосева"))
            try expect(text("contracts.csv", in: later).contains(";Лосева Анна Петровна;2026-09-02;"))
        }
    }
}
