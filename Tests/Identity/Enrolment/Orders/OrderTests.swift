import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Identity

@Suite("Orders about pupils", .database(School.migrations)) struct OrderTests {
    private let school = School(database: TestDatabase.current.database)

    private func place(_ number: String) async throws -> PupilPlace {
        let id = try await school.id(number)
        return try #require(try await school.database.read { try PupilPlace.of([id], locking: false, in: $0) }.first)
    }

    private func bare(_ location: String?) throws -> String { String(try #require(location).prefix { $0 != "?" }) }

    @Test("MV-3, MV-4: an order moves from its day, once; it is printed, corrected, and cancelled as if it had never been") func ordered()
        async throws
    {
        try await school.office { office in
            let browser = office.browser
            let before = try await place("P1")
            let leaves = ["order": "№ 114-у", "reason": "familysWish", "elsewhere": "Тверь, <школа> № 12"]
            try await expect(office.order(.leaving, "P1", on: -3, ["order": "114-у"]).body.contains("id=\"reason-wrong\""))
            let expelled = try await office.order(.leaving, "P2", ["reason": "expulsion"]).body
            #expect(expelled.contains("Ветров Пётр. Отчислить"))
            let order = try bare(try await office.order(.leaving, "P1", on: -3, leaves).location)
            try expectEqual(bare(try await office.order(.leaving, "P1", on: -3, leaves).location), order)
            try await expectEqual(office.lines("P1"), ["leaving -3 114-у"])
            try await expectEqual(place("P1").past.map(\.until), [office.today - 4])
            try await expectEqual(school.rights("P1")?.ended, true)
            let page = try await browser.get(order).body
            expect(
                page.contains("&lt;школа&gt;") && page.contains("вернётся в") && page.contains("Снова действуют")
                    && page.contains("/journal/schools/\(office.id.text)/leavers/"))
            let printed = try await PrintedText.pages(of: try await browser.bytes(order + "/order.pdf")).joined()
            for text in ["114-у", "Отчислить из школы", "Ветрова", "В-2", "Тверь"] { #expect(printed.contains(text), "\(text)") }

            let other = try await office.order(.otherClass, "P3", ["class": "3А", "order": "114-У", "signed": (office.today - 1).iso])
            // On the first day of a half-year the number of the day before is free.
            if office.today.day != 1 { #expect(other.body.contains("id=\"order-wrong\"")) }
            try await expectEqual(browser.post(order, ["order": "115-у", "signed": office.today.iso]).status, .seeOther)
            let line = "\(office.path)/order-lines/\(try #require(try await office.told().first).lineID.text)"
            try await expect(browser.get(line).body.contains("id=\"effective\""))
            try await expectEqual(browser.post(line, ["effective": (office.today - 5).iso]).status, .seeOther)
            try await expectEqual(office.lines("P1"), ["leaving -5 115-у"])
            try await expectEqual(place("P1").past.map(\.until), [office.today - 6])

            for _ in 1...2 { try await expectEqual(browser.post(order + "/cancellation", ["keep": ""]).status, .seeOther) }
            try await expectEqual(place("P1"), before)
            try await expectEqual(school.rights("P1")?.ended, false)
            try await expect(office.lines("P1").isEmpty)
            try await expect(browser.get("\(office.path)/orders").body.contains("отменён"))
        }
    }

    @Test("MV-3: an order that lies ahead changes nothing until its day, and then counts from that day however late the round is")
    func ahead() async throws {
        try await school.office { office in
            try await school.forget()
            let child = ["surname": "Ветрова Кира Олеговна", "birth": "03.02.2013", "number": "P9", "class": "7Б", "order": "1"]
            try await expectEqual(office.order(.enrolment, on: 3, child).status, .seeOther)
            try await expectEqual(
                office.order(.promotion, "P2", on: 3, ["class": "7Б", "order": "2", "conditional": "yes"]).status, .seeOther)
            try await expect(office.order(.graduation, "P2", on: 4, [:]).body.contains("ждёт своего дня"))
            let slip = try await office.order(.graduation, "P3", on: 9, ["order": "1"]).body
            #expect(slip.contains("другого вида") && slip.contains("name=\"joined\" value=\"1\""))
            try await expectEqual(office.order(.graduation, "P3", on: 9, ["order": "1", "joined": "1"]).status, .seeOther)
            try await expect(office.order(.repeating, "P1", on: 3, ["class": "3А"]).body.contains("id=\"class-wrong\""))
            try await expectEqual(school.said(PupilChanged.name), 3)
            try await expect(!office.browser.get("\(office.path)/leavers").body.contains("Кира"))

            let round = DueOrders(context: JobContext(school.database, school.outbox))
            try await expectEqual(round.round(at: Date()), 0)
            try await expectEqual(round.round(at: Date() + 6 * 86_400), 2)
            try await expectEqual(round.round(at: Date() + 6 * 86_400), 0)
            for number in ["P9", "P2"] { try await expectEqual(place(number).since, office.today + 3) }
            try await expectEqual(office.file("P9"), "В-3")
            try await expect(office.told().contains { $0.kind == .promotion && $0.isConditional })

            // He is dismissed on his page before his order's day: the order is fulfilled, not doubled.
            _ = try await office.browser.post("/identity/people/\(try await school.id("P3").text)/leaving")
            try await expectEqual(office.lines("P3"), ["graduation 0 1"])
            let mixed = try #require(try await school.database.rows("select id from pupil_order where number = '1'", as: UUID.self).first)
            _ = try await office.browser.post("\(office.path)/orders/\(mixed.text)/cancellation", ["release": "graduation"])
            try await expectEqual(office.lines("P3"), ["graduation 0 waits"])
            try await expectEqual(office.lines("P9"), ["enrolment 3 1"])
        }
    }

    @Test("MV-3: lists and pages leave lines that wait, follow a corrected date and are numbered together") func waiting() async throws {
        try await school.office { office in
            let browser = office.browser
            let today = office.today
            try await expect(office.told().isEmpty, "a first list leaves no line")
            try await school.database.execute("update pupil set added_on = added_on - 1")
            let list = """
                school,class,pupil_number,surname,given_name,patronymic,gender,birth_date
                demo,3А,P1,Ветрова,Анна,Михайловна,f,2013-03-07
                demo,3А,P2,Ветров,Пётр,Михайлович,m,2017-09-01
                demo,7Б,P4,Лосев,Фёдор,,m,2013-02-03

                """
            let trial = ImportRoster(roster: try Roster(files: [("pupils.csv", list)]))
            _ = try await TriedList.run(trial, of: office.id, school.database, school.outbox)
            try await expect(browser.get("\(office.path)/waiting-lines").body.contains("Ничего не ждёт"))
            for _ in 1...2 { try await school.open([("pupils.csv", list)], complete: true) }
            try await expectEqual(office.told().map(\.kind), [.enrolment, .leaving, .otherClass])

            let anna = "/identity/people/\(try await school.id("P1").text)"
            _ = try await browser.post("\(anna)/data", ["surname": "Лосева Анна Михайловна", "since": (today - 8).iso])
            try await expectEqual(office.lines("P1"), ["otherClass -8 waits"])
            try await expectEqual(office.file("P1"), "В-2", "a new surname keeps the number")
            try await expect(browser.get(anna).body.contains("Оформить выбытие"))
            // A slip that is put right on its day leaves nothing.
            _ = try await browser.post("/identity/people/\(try await school.id("P2").text)/leaving")
            _ = try await browser.post("\(office.path)/leavers/\(try await school.id("P2").text)/return")
            try await expect(office.lines("P2").isEmpty)

            try await expectEqual(browser.get("\(office.path)/waiting-lines?all=yes").body.ranges(of: " checked").count, 3)
            let ids = try await office.told().filter { !$0.ended }.map(\.lineID)
            let orders = ChangeOrders(schoolID: office.id, by: try await school.id("S1"), now: Date(), today: today)
            func number(_ reason: LeavingReason?) async throws -> UUID {
                try await school.database.transaction {
                    try orders.number(ids, as: SignedPaper(number: "7", day: today), reason: reason, in: $0, school.outbox)
                }
            }
            await #expect(throws: OrderRefused.reasonNeeded) { try await number(nil) }
            let order = try await number(.familyEducation)
            try await expectEqual(number(.familyEducation), order)
            try await expectEqual(office.told().filter { !$0.ended }.map(\.order?.number), ["7", "7", "7"])

            _ = try await browser.post("\(office.path)/orders/\(order.text)/cancellation", ["keep": "yes"])
            try await expectEqual(office.lines("P3"), ["leaving 0 waits"])
            let leaver = try await school.id("P3")
            try await school.database.transaction { try ErasePerson(personID: leaver, now: Date()).run(in: $0, school.outbox) }
            try await expect(office.told().allSatisfy { $0.reason == nil })
        }
    }

    @Test("MV-3: a transfer leaves one line in each school, which the other neither sees nor changes") func transferred() async throws {
        try await school.office { office in
            let two = TwoSchools(school: school)
            try await school.open(TwoSchools.other)
            try await two.confirm(try await two.ask("P1", to: try await two.classOfOther(7), by: "G1"), by: "X1")
            let told = try await office.told()
            let (ours, theirs) = try (#require(told.first { $0.schoolID == office.id }), #require(told.first { $0.schoolID != office.id }))
            expect(told.count == 2 && ours.kind == .leaving && ours.elsewhere == "Гимназия на горе" && ours.toClassID == nil)
            expect(theirs.kind == .enrolment && theirs.fromClassID == nil && theirs.fileNumber == "В-1" && ours.fileNumber == "В-2")
            let browser = office.browser
            let foreign = "\(office.path)/order-lines/\(theirs.lineID.text)"
            try await expectEqual(browser.get(foreign).status, .notFound)
            try await expectEqual(browser.post(foreign + "/cancellation", ["keep": ""]).status, .notFound)
            _ = try await browser.post(
                "\(office.path)/waiting-lines", ["line": theirs.lineID.text, "order": "1", "signed": office.today.iso])
            _ = try await office.order(.leaving, "P1", ["reason": "familysWish"])
            try await expectEqual(office.told(), told)

            let moved = try await place("P1")
            try await expect(browser.get("\(office.path)/order-lines/\(ours.lineID.text)").body.contains("место не изменится"))
            _ = try await browser.post("\(office.path)/order-lines/\(ours.lineID.text)/cancellation", ["keep": ""])
            try await expectEqual(place("P1"), moved)
        }
    }
}
