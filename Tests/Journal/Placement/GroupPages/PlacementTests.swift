import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Directory
@testable import Journal
@testable import JournalCore

@Suite("Pupils without a subgroup", .serialized, .database(JournalService.migrations)) struct PlacementTests {
    private let divided = DividedClass()
    private var school: School { divided.school }
    private var reported: ReportedSchool { ReportedSchool(school: school) }
    private var root: String { "/journal/schools/\(school.school.text)" }

    private func members() async throws -> [String] {
        try await school.database.rows(
            """
            select g.subject || ', ' || g.title from study_group_member m join study_group g on g.id = m.group_id
            where m.person_id = \(school.masha) and m.until_on is null order by g.subject
            """, as: String.self)
    }

    private func bring(_ lines: String) async throws {
        try await school.open()
        try await reported.nameQuarters()
        try await school.database.transaction { [school] tx in
            let table = try NamedRows(text: "class,day,number,subject,teacher,room,group\n" + lines)
            _ = try ImportTimetable(table: table).run(school: school.school, at: School.noon, in: tx)
        }
    }

    @Test("LS-3: who is in no subgroup waits for a decision, lacks a mark at closing and is no «отличник»")
    func lacking() async throws {
        try await divided.open()
        try await reported.nameQuarters()
        try await school.database.execute("delete from study_group_member where person_id = \(school.masha)")
        try await reported.set([.init(pupil: school.masha, value: "5"), .init(pupil: school.egor, value: "5")])
        let second: UUID = try #require(try await divided.groups()["2 группа"])
        try await school.serve { [self] client in
            let head = try await school.reader(school.director, client)
            let words = "1 ученик без подгруппы"
            for page in [root + "/today", "/journal/periods?part=1", reported.ofClass + "/view?part=1"] {
                try await expect(head.get(page).body.replacing("\u{A0}", with: " ").contains(words), "\(page)")
            }
            let report = try await ShownReport.read(by: head, at: reported.ofClass + "/view?kind=class-teacher&part=1")
            expectEqual(report.figure("Отличники")?.text, "1")
            expectEqual(report.lines("Не по всем предметам есть оценки"), ["Белова Маша | Английский язык"])

            let own = "?pupil=\(school.masha.text)"
            for page in [root + "/placement", root + "/placement/part" + own] {
                let body: String = try await head.get(page).body
                expect(body.contains(second.text) && body.contains("Белова") && !body.contains("[["), "\(page)")
            }
            let teacher = try await school.reader(school.biologist, client)
            try await expectEqual(teacher.post(root + "/placement" + own, ["group-0": second.text]).status, .notFound)
            try await expectEqual(head.post(root + "/placement" + own, ["group-0": UUID.v7().text]).status, .seeOther)
            try await expect(members().isEmpty)
            for _ in 1...2 {
                try await expectEqual(head.post(root + "/placement" + own, ["group-0": second.text]).status, .seeOther)
            }
            let first: UUID = try #require(try await divided.groups()["1 группа"])
            _ = try await head.post(root + "/placement" + own, ["group-0": first.text])
            try await expectEqual(members(), ["Английский язык, 2 группа"], "the form moves nobody")
            try await expect(head.get(root + "/placement/part" + own).body.isEmpty)
            let settled: String = try await head.get(root + "/placement" + own).body
            expect(settled.contains("уже записан в подгруппы") && !settled.contains("без оценок") && !settled.contains("первый день"))
            try await expect(!head.get("/journal/periods?part=1").body.contains("без подгруппы"))
        }
    }

    @Test("LS-3: one press fills a timetable's empty subgroups without clashes, and leaves electives alone") func even()
        async throws
    {
        try await bring(
            """
            7Б,mon,1,Английский язык,S1,1,1 группа
            7Б,mon,1,Информатика,S2,2,1 группа
            7Б,mon,2,Английский язык,S1,1,2 группа
            7Б,mon,2,Информатика,S2,2,2 группа
            7Б,tue,7,Латынь,S1,1,желающие
            """)
        try await school.serve { [self] client in
            let head = try await school.reader(school.director, client)
            let taken: String = try await head.get(root + "/timetable-files?taken=1").body
            expect(taken.contains("поровну, по алфавиту") && !taken.contains("уже видят") && !taken.contains("[["))
            for _ in 1...2 { try await expectEqual(head.post(root + "/placement/even").status, .seeOther) }
            try await expectEqual(members(), ["Английский язык, 2 группа", "Информатика, 1 группа"])
            try await expect(!head.get("/journal/groups").body.contains("поровну, по алфавиту"))
            for page in [root + "/today", "/journal/periods"] {
                try await expect(!head.get(page).body.contains("без подгруппы"), "\(page)")
            }
        }
    }

    @Test("MV-5: a leaver's papers have the subject of his subgroup without a mark in it, and no elective of others")
    func leaver() async throws {
        try await bring("7Б,mon,1,Химия,S1,1,1 группа\n7Б,mon,1,Химия,S2,2,2 группа\n7Б,tue,7,Латынь,S1,1,желающие")
        let order = PupilOrderChanged(
            lineID: .v7(), version: 1, schoolID: school.school, personID: school.masha, kind: .leaving,
            effectiveOn: try #require(Day("2026-11-25")), order: nil, fromClassID: school.schoolClass)
        try await school.database.transaction { try WhenOrderChanges.remember([Received(order)], in: $0) }
        try await school.serve { [self] client in
            let head = try await school.reader(school.director, client)
            try await expectEqual(head.post(root + "/placement/even").status, .seeOther)
            let file = try await head.bytes("\(root)/leavers/\(school.masha.text)/marks.pdf")
            let printed: String = try await PrintedText.pages(of: file).joined()
            #expect(printed.contains("Химия") && !printed.contains("Латынь"))
        }
    }

    @Test(
        "LS-3: a subject is compulsory in several subgroups, unless its name says that it is chosen",
        arguments: [
            ("История", 2, true), ("История", 1, false), ("Элективный курс «Право»", 2, false),
            ("Курс по выбору", 3, false),
        ])
    func compulsory(subject: String, subgroups: Int, isCompulsory: Bool) {
        expectEqual(CompulsorySubject.isCompulsory(subject, subgroups: subgroups), isCompulsory)
    }
}
