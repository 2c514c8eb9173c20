import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal
@testable import JournalCore

/// Today is 20 November 2026. The year 2025/26 ended on 26 May.
@Suite("Orders, and those who leave", .serialized, .database(JournalService.migrations)) struct LeaverTests {
    private let reported = ReportedSchool()
    private var school: School { reported.school }

    private func day(_ iso: String) throws -> Day { try #require(Day(iso)) }

    private func hear(_ lines: [PupilOrderChanged]) async throws {
        try await school.database.transaction { try WhenOrderChanges.remember(lines.map { Received($0) }, in: $0) }
    }

    private func printed(_ reader: Browser, _ address: String) async throws -> String {
        let pdf = try await reader.bytes(address)
        try #require(pdf.starts(with: Array("%PDF".utf8)), "\(address)")
        return try await PrintedText.pages(of: pdf).joined().split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    /// Masha goes to a lyceum on 16 November, by an order.
    private func transferMasha() async throws -> (school: UUID, head: UUID) {
        let lyceum = UUID.v7()
        let theirClass = UUID.v7()
        let head = UUID.v7()
        let school = school
        let (first, since) = try (day("2020-09-01"), day("2026-11-16"))
        let born = PersonChanged(
            personID: school.masha, version: 2, name: PersonName(surname: "Белова", given: "Маша"), gender: .female, accent: .sea,
            rosterNumber: "P1", schoolID: lyceum, isPupil: true, ended: false)
        try await school.database.transaction { tx in
            let named = SchoolChanged(
                schoolID: lyceum, version: 1, name: "Лицей", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
            let moved = PupilChanged(
                personID: school.masha, version: 2, schoolID: lyceum, classID: theirClass, accountNumber: "0270000001",
                pupilCode: "I44F2EUE1", since: since,
                pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, from: first, until: since - 1)], ended: false)
            let rights = RightsChanged(
                personID: head, version: 1, roles: [RoleHeld(schoolID: lyceum, role: .director, classID: nil)], children: [], ended: false)
            try Directory.apply([Told(named)], in: tx)
            try Directory.apply([Told(ClassChanged(classID: theirClass, schoolID: lyceum, version: 1, grade: 7, letter: "В"))], in: tx)
            try Directory.apply([Told(born)], in: tx)
            try Directory.apply([Told(moved)], in: tx)
            try Directory.apply([Told(rights)], in: tx)
            try tx.execute("insert into pupil_birthday (person_id, born_on, version) values (\(school.masha), '2013-03-08', 1)")
        }
        try await hear([
            PupilOrderChanged(
                lineID: .v7(), version: 1, schoolID: school.school, personID: school.masha, kind: .leaving, effectiveOn: since,
                order: SignedPaper(number: "114-у", day: since - 3), fromClassID: school.schoolClass, reason: .familysWish,
                elsewhere: "Тверь, лицей", fileNumber: "Б-14")
        ])
        return (lyceum, head)
    }

    @Test("MV-3: the newest version of a line holds in any order of arrival; a cancelled, lost or erased one tells nothing")
    func hearing() async throws {
        try await school.open()
        let id = UUID.v7()
        let first = try day("2026-11-16")
        let school = school
        func line(_ version: Int64, id: UUID, ended: Bool = false) -> PupilOrderChanged {
            PupilOrderChanged(
                lineID: id, version: version, schoolID: school.school, personID: school.masha, kind: .leaving, effectiveOn: first,
                order: version == 1 ? nil : SignedPaper(number: "\(version)", day: first), reason: .expulsion, elsewhere: "Тверь",
                fileNumber: "Б-14", ended: ended)
        }
        func known() async throws -> [PupilOrder] { try await school.database.read { try PupilOrders.lines(of: [school.masha], in: $0) } }
        try await hear([line(3, id: id), line(1, id: id), line(3, id: id)])
        try await hear([line(2, id: id)])
        try await expectEqual(known().map(\.paper?.number), ["3"])
        try await hear([line(5, id: id, ended: true)])
        try await hear([line(4, id: id)])
        try await expect(known().isEmpty)

        try await hear([line(1, id: .v7())])
        try await school.database.transaction { try WhatIsKept.book.forget(school.masha, in: $0) }
        try await hear([line(2, id: .v7())])
        try await expectEqual(known().map { $0.reason == nil && $0.elsewhere == nil && $0.fileNumber == nil }, [true, true])

        try await school.database.execute("update pupil_order set told_at = told_at - interval '1 minute'")
        try await school.database.transaction { _ = try WhenOrderChanges.endUnnamed(in: ClosedRun(id: .v7(), key: "q"), $0) }
        try await expect(known().isEmpty)
    }

    @Test(
        "MV-7, AR-5: 612 pupils become 616 in a summer, and no class arrives or leaves as a whole", arguments: ["2026-08-25", "2026-09-05"])
    func summer(changeDay: String) async throws {
        try await reported.open()
        let (turn, council) = try (day(changeDay), SignedPaper(number: "7", day: day("2026-05-27")))
        let (first, sixth, seventh) = try await (reported.addClass(1, "А"), reported.addClass(6, "Б"), school.schoolClass)
        let (ninth, last) = try await (reported.addClass(9, "А"), reported.addClass(11, "А"))
        var pupils = [ReportedSchool.Pupil]()
        var lines = [PupilOrderChanged]()
        func move(_ count: Int, _ kind: OrderKind, from: UUID?, to: UUID?, reason: LeavingReason? = nil, isConditional: Bool = false) {
            for _ in 0..<count {
                var stays: [(schoolClass: UUID, from: Day?, until: Day?)] = []
                if let from { stays.append((from, nil, from == to ? nil : turn - 1)) }
                if let to, to != from { stays.append((to, turn, nil)) }
                let id = UUID.v7()
                pupils.append(ReportedSchool.Pupil(id: id, stays: stays))
                lines.append(
                    PupilOrderChanged(
                        lineID: .v7(), version: 1, schoolID: school.school, personID: id, kind: kind, effectiveOn: turn,
                        order: SignedPaper(number: "90", day: council.day + 1), fromClassID: from, toClassID: to, reason: reason,
                        year: from == nil ? nil : 2025, council: council, isConditional: isConditional))
            }
        }
        move(1, .repeating, from: sixth, to: sixth)
        move(4, .promotion, from: sixth, to: seventh, isConditional: true)
        // Masha and Egor, who have no order, are the other two of the 532.
        move(530, .promotion, from: sixth, to: seventh)
        move(44, .graduation, from: last, to: nil)
        move(15, .leaving, from: ninth, to: nil, reason: .finished)
        // By an order of their own, which the secretary writes as one of graduation.
        move(10, .graduation, from: ninth, to: nil)
        move(6, .leaving, from: ninth, to: nil, reason: .familysWish)
        move(70, .enrolment, from: nil, to: first)
        move(9, .enrolment, from: nil, to: seventh)
        try await hear(lines)
        try await reported.add(pupils)
        try await school.database.execute(
            """
            insert into year_change (id, school_id, year, version, application, applied_on)
            values (\(UUID.v7()), \(school.school), 2025, 1, 1, \(turn))
            """)
        try await school.serve { [reported] client in
            let head = try await reported.school.reader(reported.school.director, client)
            let report = try await ShownReport.read(by: head, at: reported.ofSchool + "/view?kind=movement&year=2026&part=1")
            expectEqual(
                report.parts.map { $0.figures.map(\.cell.text) },
                [
                    ["616", "0", "0", "616"], ["612", "44", "25", "6", "70", "9", "616", "530", "4", "1"],
                ])
            expect(report.lines().contains("7 «Б» | 545 | 0 | 0 | 545") && report.table("Переводы между классами") == nil)
            let left = report.lines("Кто выбыл за лето")
            expect(left.count == 75 && left.count { $0.hasSuffix("окончание школы | 90 от 28.05.2026") } == 69)
            let ofSixth = "/journal/classes/\(sixth.text)/reports/view?kind=summary"
            try await expect(!ShownReport.read(by: head, at: ofSixth).lines().joined().contains("выбыл"))
            guard changeDay < "2026-09" else { return }
            let debts = try await head.get("/journal/schools/\(reported.school.school.text)/debts").body
            expectEqual(debts.components(separatedBy: "<li>Ученик").count, 5, "the four who were promoted on condition")
            let summary = try await ShownReport.read(by: head, at: ofSixth + "&year=2025")
            let decisions = summary.lines().filter { $0.hasSuffix(", протокол № 7 от 27.05.2026") }
            expect(decisions.count == 535 && decisions.count { $0.contains("Переведён в 7 класс условно,") } == 4)
            expectEqual(decisions.first?.contains("Оставлен на повторное обучение"), true)
            let ofNinth = "/journal/classes/\(ninth.text)/reports/view?kind=summary&year=2025"
            let gone: [String] = try await ShownReport.read(by: head, at: ofNinth).lines()
            let finished: Int = gone.count { $0.hasSuffix("из 9 класса, протокол № 7 от 27.05.2026") }
            expectEqual(finished, 31, "the six who left at their family's wish have the council's decision too")
        }
    }

    @Test("MV-7: the secretary reads the school's movement and its files, and is led to no other report")
    func movementOfOffice() async throws {
        try await reported.open()
        _ = try await transferMasha()
        let secretary: UUID = .v7()
        let role = RoleHeld(schoolID: school.school, role: .secretary, classID: nil)
        try await school.database.transaction { tx in
            _ = try Directory.apply(
                [Told(RightsChanged(personID: secretary, version: 1, roles: [role], children: []))], in: tx)
        }
        try await school.serve { [self] client in
            let reader = try await school.reader(secretary, client)
            let path = "/journal/schools/\(school.school.text)/movement"
            try await expectEqual(reader.get("/journal/movement").location, path)
            let page: String = try await reader.get(path).body
            #expect(page.contains("Тверь, лицей") && page.contains("/leavers/\(school.masha.text)"))
            #expect(page.contains(path + ".pdf") && !page.contains("/\(school.school.text)/reports"))
            try await expectEqual(reader.get(path + ".xlsx").status, .ok)
            try await expectEqual(reader.get(reported.ofSchool + "/view?kind=summary").status, .notFound)
        }
    }

    @Test("MV-7, AR-4: reports and the book name a leaver's order and where she went") func reports() async throws {
        try await reported.open()
        _ = try await transferMasha()
        try await school.serve { [self] client in
            let head = try await school.reader(school.director, client)
            let movement = try await ShownReport.read(by: head, at: reported.ofClass + "/view?kind=movement")
            expectEqual(movement.lines(), ["Белова Маша | 08.03.2013 | 7 «Б» | 16.11 | Тверь, лицей | 114-у от 13.11.2026"])
            expectEqual(movement.table()?.rows.first?.name.address, "/journal/schools/\(school.school.text)/leavers/\(school.masha.text)")
            let own = try await ShownReport.read(by: head, at: "/journal/classes/\(school.schoolClass.text)/report")
            expectEqual(own.lines("Кто выбыл"), ["Белова Маша | 16.11 | Тверь, лицей | 114-у от 13.11.2026"])
            let summary = try await ShownReport.read(by: head, at: reported.ofClass + "/view?kind=summary")
            expectEqual(summary.lines().last, "Белова Маша | выбыла 16.11 | приказ № 114-у от 13.11.2026")
            try await expect(printed(head, "/journal/classes/\(school.schoolClass.text)/book.pdf").contains("№ 114-у от"))
        }
    }

    @Test("MV-5, MV-6: a school prints its own part of a leaver's marks, her family the same, and nobody else anything")
    func papers() async throws {
        try await reported.open()
        try await reported.set([
            .init(pupil: school.masha, value: "4"),
            .init(pupil: school.masha, grade: 6, year: 2025, part: "year", subject: "Музыка", value: "5"),
            .init(pupil: school.masha, part: "2", subject: "Латынь", value: "3"),
        ])
        try await school.serve { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            for (day, mark) in [("2026-11-06", "5"), ("2026-11-13", "3")] {
                let lesson = "/journal/classes/\(school.schoolClass.text)/lessons/\(day)/3"
                try await expectEqual(teacher.post(lesson, ["topic": "Мхи", "cell-\(school.masha.text)": mark]).status, .seeOther)
            }
        }
        let lyceum = try await transferMasha()
        let named: SchoolChanged = SchoolChanged(
            schoolID: school.school, version: 2, name: "Набережная", timeZone: "Europe/Moscow", modules: [], contacts: [],
            letterhead: SchoolLetterhead(authority: "Управление образования", place: "г. Клин"))
        try await school.database.transaction { try Letterheads.remember(Received(named), in: $0) }
        try await school.database.execute("update result set school_id = \(lyceum.school) where subject = 'Латынь'")
        try await school.database.execute("update lesson set school_id = \(lyceum.school) where day = '2026-11-13'")
        try await school.serve { [self] client in
            let (head, newHead) = try await (school.reader(school.director, client), school.reader(lyceum.head, client))
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let leavers = "/journal/schools/\(school.school.text)/leavers/"
            let hers = leavers + school.masha.text
            let family = "/journal/children/\(school.masha.text)/leaving"
            try await expect(head.get(hers).body.contains("\(hers)/study.pdf"))
            try await expect(mother.get("/journal/children/\(school.masha.text)/results").body.contains(family))
            for (reader, home) in [(mother, family), (head, hers)] {
                let (marks, study) = try await (printed(reader, home + "/marks.pdf"), printed(reader, home + "/study.pdf"))
                expect(marks.contains("Биология 5 5,00") && marks.contains("Биология 4") && !marks.contains("Музыка"), "\(marks)")
                expect(marks.contains("ВЫПИСКА ОЦЕНОК") && marks.contains("Управление образования") && marks.contains("Клин"))
                for words in [
                    "СПРАВКА ОБ ОБУЧЕНИИ", "М. П.", "Управление образования", "Клин",
                    "08.03.2013", "с 01.09.2020 по 15.11.2026", "114-у", "Б-14", "Музыка 5", "Набережная",
                ] {
                    #expect(study.contains(words), "\(words)")
                }
                #expect(study.replacing("№ ", with: "№").contains("20 ноября 2026 г. №1 "))
                #expect(!marks.contains("Латынь") && !study.contains("Латынь"))
            }
            let theirs = "/journal/schools/\(lyceum.school.text)/leavers/"
            for address in [
                hers, hers + "/marks.pdf", family + "/marks.pdf", theirs + school.masha.text + "/marks.pdf", theirs + school.egor.text,
            ] {
                try await expectEqual(newHead.get(address).status, .notFound, "\(address)")
            }
            try await expect(!newHead.get(family).body.contains("114-у"))

            // Egor has no papers until an order says that he will leave.
            let his = leavers + school.egor.text + "/study.pdf"
            try await expectEqual(head.get(his).status, .notFound)
            try await hear([
                PupilOrderChanged(
                    lineID: .v7(), version: 1, schoolID: school.school, personID: school.egor, kind: .leaving,
                    effectiveOn: day("2026-11-25"))
            ])
            let study = try await printed(head, his)
            #expect(study.replacing("№ ", with: "№").contains("№2 ") && study.contains("по 24.11.2026"))
        }
    }

    @Test("MV-8: a debt of 26 May 2027 with 14 days of illness runs to 9 June 2028") func term() throws {
        let since = try day("2027-05-26")
        func lastDay(since: Day, typed: Int? = nil, ill: [Int] = []) -> String {
            DebtTerm(typedSince: nil, typedIllDays: typed, usualSince: since, illness: ill.map { since + $0 }).lastDay.iso
        }
        expectEqual(lastDay(since: since, typed: 14, ill: [200]), "2028-06-09")
        expectEqual(lastDay(since: since, ill: [-3, 0] + Array(200..<213) + [379, 381]), "2028-06-09")
        try expectEqual(lastDay(since: day("2028-02-29")), "2029-02-28")
    }

    @Test("MV-8, MV-9: school and family see a debt's last day, and after two failures what the parents choose") func debt() async throws {
        try await reported.open()
        try await reported.set([.init(pupil: school.masha, grade: 6, year: 2025, part: "year", value: "2")])
        try await school.serve { [school] client in
            let (head, mother) = try await (
                school.reader(school.director, client), school.reader(school.mother, client, kids: [school.masha])
            )
            let home = "/journal/schools/\(school.school.text)/debts"
            let debt = "\(home)/\(SubjectResult.id(school.masha, 2025, .year, "Биология").text)"
            func bothSay(_ words: String) async throws -> Bool {
                let pages = try await [head.get(home), mother.get("/journal/children/\(school.masha.text)/results/all-years")]
                return pages.allSatisfy { $0.body.replacing("\u{A0}", with: " ").contains(words) }
            }
            try await expect(bothSay("Последний день — 26 мая 2027"))
            for wrong in [["ill-days": "-1"], ["ill-days": "9999999999999999999999"], ["since": "2027-01-01"], ["since": "2020-01-01"]] {
                try await expectEqual(head.post(debt, wrong).status, .unprocessableContent, "\(wrong)")
            }
            try await expectEqual(head.post(debt, ["ill-days": "14", "since": ""]).status, .seeOther)
            var attempts = ["day-1": "2026-09-15", "value-1": "2", "day-2": "2026-11-19"]
            try await expectEqual(head.post(debt, attempts).status, .seeOther)
            try await expect(bothSay("Последний день — 9 июня 2027"))
            try await expect(bothSay("перед комиссией"))
            try await expect(!head.get(home).body.contains("Родители выбирают"))
            attempts["value-2"] = "2"
            try await expectEqual(head.post(debt, attempts).status, .seeOther)
            try await expect(bothSay("Родители выбирают"))
            try await expect(head.get(home).body.contains("/identity/schools/\(school.school.text)/orders"))
        }
    }
}
