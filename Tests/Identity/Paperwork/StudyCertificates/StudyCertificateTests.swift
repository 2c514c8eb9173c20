import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

extension Office {
    /// Returns the text of a PDF, with single spaces.
    func printed(_ address: String) async throws -> String {
        let pages: [String] = try await PrintedText.pages(of: try await browser.bytes(address))
        return pages.joined(separator: " ").split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    /// Presses «Выдать справку», and returns the address of the PDF.
    func issue(to number: String) async throws -> String {
        let pupil: UUID = try await school.id(number)
        return try #require(try await browser.post("\(path)/pupils/\(pupil.text)/study-certificates").location)
    }
}

@Suite("Certificates of study", .database(School.migrations)) struct StudyCertificateTests {
    private let school = School(database: TestDatabase.current.database)

    @Test("One press gives a numbered certificate in the register, and a second press the same")
    func issued() async throws {
        try await school.office { office in
            async let other: String = office.issue(to: "P1")
            let first: String = try await office.issue(to: "P1")
            let second: String = try await other
            expectEqual(first, second)
            let text: String = try await office.printed(first)
            let year: Int = office.today.year
            for part in ["СПРАВКА", "№ 1/\(year)", "Ветрова Анна Михайловна, 7 марта 2013", "7 «Б» классе", "М. П."] {
                #expect(text.contains(part), "\(part) in \(text)")
            }
            try await expect(office.printed(office.issue(to: "P3")).contains("№ 2/\(year)"))
            let register: String = try await office.browser.get("\(office.path)/study-certificates").body
            #expect(register.contains(first) && register.contains("Ёлкин Семён"))

            let next = IssueCertificate(
                schoolID: office.id, pupilID: try await school.id("P1"), by: try await school.id("S1"),
                today: office.today + 366)
            let id: UUID = try await school.database.transaction { try next.run(in: $0) }
            let numbers = try await school.database.rows(
                "select number from study_certificate where id = \(id)", as: Int.self)
            expectEqual(numbers, [1], "a new year counts anew")
        }
    }

    @Test("Nobody but a present pupil of the school gets one") func refused() async throws {
        try await school.office { office in
            _ = try await office.order(.leaving, "P1", ["order": "1", "reason": "familysWish"])
            for number in ["P1", "G1", "S2"] {
                let address = "\(office.path)/pupils/\(try await school.id(number).text)/study-certificates"
                try await expectEqual(office.browser.post(address).status, .notFound, "\(number)")
            }
            let own: String = try await office.issue(to: "P3")
            let swapped: String = own.replacing(try await school.id("P3").text, with: try await school.id("P2").text)
            try await expectEqual(office.browser.get(swapped).status, .notFound)
        }
    }

    @Test("A parent orders once, the office sees it wait, and the family is told once it is issued")
    func ordered() async throws {
        try await school.open()
        try await school.withPages { client in
            let mother: Browser = try await school.signedIn("G1", at: client)
            let stranger: Browser = try await school.signedIn("G3", at: client)
            let curator: Browser = try await school.signedIn("S1", at: client)
            let office = Office(school: school, browser: curator, id: try await school.place(coded: "demo"))
            let anna: UUID = try await school.id("P1")
            let order = "/identity/children/\(anna.text)/study-certificate"
            let ready = "\(office.path)/pupils/\(anna.text)/study-certificates/ready"
            try await expectEqual(stranger.post(order).status, .notFound)
            for _ in 1...2 { try await expectEqual(mother.post(order).status, .seeOther) }
            try await expect(mother.get("/identity/family/study-certificates").body.contains("Вы заказали справку"))
            try await expect(curator.get("/identity/waiting").body.contains("Родители ждут 1 справку"))

            try await expectEqual(curator.post(ready).status, .conflict)
            let pdf: String = try await office.issue(to: "P1")
            try await expectEqual(mother.get(pdf).status, .notFound)
            try await expect(curator.get("\(office.path)/study-certificates").body.contains("выдана под"))
            try await expectEqual(school.said(StudyCertificateReady.name), 0)
            for _ in 1...2 { try await expectEqual(curator.post(ready).status, .seeOther) }
            try await expectEqual(school.said(StudyCertificateReady.name), 1)
            try await expect(mother.get("/identity/family/study-certificates").body.contains("Заберите её"))
            try await expect(!curator.get("/identity/waiting").body.contains("Родители ждут"))
        }
    }
}
