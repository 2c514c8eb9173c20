import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("Books that come back, or are lost", .serialized, .database(AccessService.migrations)) struct ReturnTests {
    private let school = SchoolWithLibrary()
    private var place: String { "/access/schools/\(school.school.text)" }

    /// The names of the fields into which a scanner would type.
    private static func focused(_ page: Browser.Seen) -> [String] {
        page.body.matches(of: /<input[^>]* name="(\w+)"[^>]* autofocus/).map { String($0.output.1) }
    }

    @Test("AX-06: after a return the next scanned book is taken back too, until a reader's card is scanned") func returning() async throws {
        try await school.story { [school, place] client in
            let librarian = try await school.browser(client, school.librarian)
            let book = try await school.book("Сказки", copies: 2, numbered: 1001)
            _ = try await school.lend(.book(book), to: school.masha)
            let second = try await school.lend(.book(book), to: school.masha)
            for answer in [
                try await librarian.post("\(place)/library/returns", ["copy": "1001"]),
                try await librarian.post("/access/library-loans/\(second.id.text)/return"),
            ] {
                expectEqual(Self.focused(try await librarian.visit(try #require(answer.location))), ["copy"])
            }
            expectEqual(Self.focused(try await librarian.post("\(place)/library/returns", ["copy": "1001"])), ["copy"])
            let card = try await librarian.post("\(place)/library/returns", ["copy": SchoolWithLibrary.card])
            expectEqual(Self.focused(try await librarian.visit(try #require(card.location))), ["book"])
        }
    }

    @Test("AX-06: a lost book is written off in one step, and is in the catalogue again if it turns up") func lost() async throws {
        try await school.story { [school, place] client in
            let librarian = try await school.browser(client, school.librarian)
            let book = try await school.book("Сказки", copies: 2, numbered: 1001)
            let loan = try await school.lend(.book(book), to: school.masha)
            let loss = "/access/library-loans/\(loan.id.text)/loss"
            let title = "/access/library-books/\(book.text)"
            try await expect(librarian.get("\(place)/library?reader=\(school.masha.text)").body.contains(loss))
            try await expect(school.browser(client, school.mother).post(loss).status != .seeOther)
            for _ in 1...2 {
                let page = try await librarian.visit(try #require(try await librarian.post(loss).location)).body
                #expect(page.contains("Записана как утерянная: «Сказки»") && page.contains("утеряна, списана"))
            }
            try await expect(school.open(of: school.masha).isEmpty)
            try await expectEqual(school.said(), 2)
            let page = try await librarian.get(title).body
            expect(page.contains("свободно 1 из 1") && page.contains("Белова Маша") && page.contains("утеряна"))
            let refused = try await librarian.post("\(place)/library/loans", ["reader": school.pupils[1].text, "book": "1001"])
            #expect(refused.body.contains("экземпляр списан"))

            try await expectEqual(librarian.post("\(place)/library/returns", ["copy": "1001"]).status, .seeOther)
            try await expect(librarian.visit(try #require(try await librarian.post(loss).location)).body.contains("Принято: «Сказки»"))
            let again = try await librarian.get(title).body
            #expect(again.contains("свободно 2 из 2") && !again.contains("утеряна"))
        }
    }
}
