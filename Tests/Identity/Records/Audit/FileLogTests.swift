import Events
import Foundation
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

@Suite("Files and categories in the school's log", .database(School.migrations)) struct FileLogTests {
    private let school = School(database: TestDatabase.current.database)

    @Test("IN-1: the log names who loaded opening balances and who confirmed them, once each") func openingBalances() async throws {
        try await school.office { office in
            let (head, accountant) = try await (school.id("S1"), school.id("S3"))
            let list: UUID = .v7()
            let confirmed: OpeningReviewChanged.Decision = .init(isConfirmed: true, by: accountant, at: school.now + 1)
            for decision in [confirmed, nil, confirmed] {
                let review: OpeningReviewChanged = OpeningReviewChanged(
                    listID: list, schoolID: office.id, day: office.today, total: Money(roubles: 222), sentBy: head, sentAt: school.now,
                    decision: decision)
                try await school.database.transaction { try WhenOpeningListIsReviewed.record(review, in: $0) }
            }
            try await expectEqual(
                school.database.rows("select by_person_id from audit where action like 'opening-%' order by at", as: UUID.self),
                [head, accountant])
        }
    }

    @Test("The director reads who took which paper and who gave a category; the curator reads no category") func page() async throws {
        try await school.office { office in
            try await school.open([("staff.csv", "school,staff_number,surname,given_name,gender,role\ndemo,S9,Главная,Нина,f,director\n")])
            try await school.give("S9", login: "glavnaya")
            let head = Browser(await office.browser.sameClient)
            _ = try await Story(school: school).signIn(head, "glavnaya")
            _ = try await office.browser.bytes("\(office.path)/alphabetical-book.xlsx")
            _ = try await head.bytes("/identity/classes/\(try await school.classID("7Б").text)/list.xlsx")
            let child = try await school.id("P1")
            let clerk = try await school.id("S3")
            let document = UUID.v7()
            // Out of order, each twice; the fourth is only republished.
            for version: Int64 in [3, 1, 2, 4] {
                let edit = EntitlementEdit(editID: .v7(), by: clerk, at: school.now + Double(version), takesAway: version == 3)
                let event = MealEntitlementChanged(
                    entitlementID: document, version: version, categoryID: .v7(), personID: child, schoolID: office.id,
                    validFrom: office.today, edit: version == 4 ? nil : edit)
                for _ in 1...2 { try await school.database.transaction { try WhenCategoryIsEdited.record(event, in: $0) } }
            }
            let lines = try await school.database.read {
                try AuditLog(schools: [office.id], directed: [office.id], kind: .categories).run(in: $0)
            }
            expectEqual(lines.map(\.action), [.categoryTaken, .categoryCorrected, .categoryGiven])
            #expect(lines.allSatisfy { $0.byID == clerk && $0.aboutID == child })

            let files = try await head.get("/identity/audit?kind=files").body
            for text in ["файл: алфавитная книга", "«Б»; файл: список класса", "Савина"] { #expect(files.contains(text), "\(text)") }
            #expect(!files.contains("Назначена категория"))
            #expect(files.contains("<b>Скачан файл</b>"))
            let terms = try await head.get("/identity/audit?kind=categories").body
            #expect(terms.contains("действует с: ") && !terms.contains("действует с: \(office.today.iso)"))
            for query in ["", "?kind=categories", "?person=\(child.text)"] {
                try await expect(head.get("/identity/audit\(query)").body.contains("Назначена категория"))
                let ofCurator = try await office.browser.get("/identity/audit\(query)").body
                #expect(ofCurator.contains("Журнал изменений") && !ofCurator.contains("категори"))
            }
        }
    }

    @Test("A municipality's register stands in its schools' logs; a former school's paper not in the pupil's present one")
    func whoseLog() async throws {
        try await school.office { office in
            let town = UUID.v7()
            let former = UUID.v7()
            let child = try await school.id("P1")
            try await school.database.transaction { tx in
                try tx.execute("insert into school (id, code, name, is_municipality) values (\(town), 'town', 'Город', true)")
                try tx.execute("update school set municipality_id = \(town) where id = \(office.id)")
                for (place, paper, pupil) in [(town, "certificateRegister", UUID?.none), (former, "ofNewerJournal", child)] {
                    let taken = RecordExport(
                        exportID: .v7(), schoolID: place, takenBy: .v7(), service: "journal", fileName: "new.pdf", at: Date(), paper: paper,
                        pupilID: pupil)
                    try WhenFileLeaves.record(taken, in: tx)
                }
            }
            for (place, file) in [(office.id, "register of certificates"), (former, "new.pdf")] {
                let lines = try await school.database.read { try AuditLog(schools: [place], kind: .files).run(in: $0) }
                expectEqual(lines.map(\.detail), [["file": file]])
            }
        }
    }
}
