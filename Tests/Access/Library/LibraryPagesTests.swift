import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Access

@Suite("Pages of the library", .serialized, .database(AccessService.migrations)) struct LibraryPagesTests {
    private let school = SchoolWithLibrary()
    private var place: String { "/access/schools/\(school.school.text)" }

    private static func isWhole(_ seen: Browser.Seen) {
        expectEqual(seen.status, .ok, "\(seen.body.prefix(300))")
        for wrong in ["[[", "{{", " style=", "Optional("] { #expect(!seen.body.contains(wrong), "\(wrong)") }
    }

    @Test("AX-06: lent by card at the counter, seen and prolonged at home, taken back by its number") func wholeWay() async throws {
        try await school.story { [school, place] client in
            let librarian = try await school.browser(client, school.librarian)
            let mother = try await school.browser(client, school.mother)
            let book = [
                "title": "Капитанская дочка", "author": "Пушкин А. С.", "kind": "fiction", "numbers": "1001-1002", "once": UUID().text,
            ]
            let made = try await librarian.post("\(place)/books", book)
            expectEqual(made.status, .seeOther, "\(made.body.prefix(2000))")
            Self.isWhole(try await librarian.get(try #require(made.location)))
            // The same form again leads to the same book.
            try await expectEqual(librarian.post("\(place)/books", book).location, made.location)
            let before = try await librarian.get("\(place)/library?reader=\(SchoolWithLibrary.card)")
            Self.isWhole(before)
            #expect(before.body.contains("Белова Маша") && before.body.contains("Книг из библиотеки нет"))
            let form = ["reader": school.masha.text, "book": "дочка", "once": UUID().text]
            for _ in 1...2 {
                let lent = try await librarian.visit(try #require(try await librarian.post("\(place)/library/loans", form).location))
                Self.isWhole(lent)
                #expect(lent.body.contains("Выдано: «Капитанская дочка»"))
            }
            try await expectEqual(school.open(of: school.masha).map(\.number), ["1001"])
            let again = try await librarian.post(
                "\(place)/library/loans", ["reader": school.pupils[1].text, "book": "1001", "once": UUID().text])
            expect(again.status == .unprocessableContent && again.body.contains("уже выдан: Белова Маша"))

            let home = try await mother.get("/access/library")
            Self.isWhole(home)
            #expect(home.body.contains("Капитанская дочка"))
            try await expect(mother.get("/access/children/\(school.masha.text)/kept").body.contains("Капитанская дочка"))
            let prolong = String(try #require(home.body.firstMatch(of: /action="(\/access\/library-loans\/[^"]*\/prolongation)"/)).output.1)
            let other = try await school.browser(client, school.otherMother)
            try await expectEqual(other.post(prolong).status, .notFound)
            try await expect(!other.get("/access/library").body.contains("Капитанская"))
            let prolonged = try await mother.visit(try #require(try await mother.post(prolong).location))
            #expect(prolonged.body.contains("Продлено") && !prolonged.body.contains("/prolongation"))
            try await expectEqual(school.open(of: school.masha).map(\.dueOn), [school.today + 28])
            let found = try await mother.get("\(place)/books?q=%D0%BF%D1%83%D1%88%D0%BA%D0%B8%D0%BD")
            Self.isWhole(found)
            #expect(found.body.contains("свободно 1 из 2") && !found.body.contains("Внести в каталог"))

            let back = try await librarian.post("\(place)/library/returns", ["copy": "1001", "once": UUID().text])
            try await expect(librarian.visit(try #require(back.location)).body.contains("Принято: «Капитанская дочка»"))
            let nobody = try await librarian.post("\(place)/library/returns", ["copy": "1001", "once": UUID().text])
            expect(nobody.status == .unprocessableContent && nobody.body.contains("никому не выдана"))
            try await expect(school.open(of: school.masha).isEmpty)
        }
    }

    @Test("AX-06: a class gets its textbooks in one step and gives them back in one; who misses one is named") func wholeClass()
        async throws
    {
        try await school.story { [school] client in
            let librarian = try await school.browser(client, school.librarian)
            let algebra = try await school.book("Алгебра", .textbook, copies: 5, numbered: 100, grades: Grades(7, 9))
            let physics = try await school.book("Физика", .textbook, copies: 4, grades: Grades(7, 7))
            _ = try await school.book("Химия", .textbook, copies: 9, grades: Grades(8, 8))
            let path = "/access/classes/\(school.schoolClass.text)/textbooks"
            let page = try await librarian.get(path)
            Self.isWhole(page)
            #expect(page.body.contains("нужно 5, свободно 4") && !page.body.contains("Химия"))
            for book in [algebra, physics, algebra] {
                _ = try await librarian.post(path, ["book": book.text, "until": (school.today + 90).iso, "once": UUID().text])
            }
            let loans = try await school.database.read { [school] in try Loan.open(of: school.pupils, in: $0) }
            expect(loans.count { $0.bookID == algebra } == 5 && loans.count { $0.bookID == physics } == 4)
            let given = try await librarian.get("\(path)?done=lent&count=9")
            Self.isWhole(given)
            #expect(given.body.contains("Ежова Нина: Физика"))
            // Everything but one book is ticked.
            let missing = try #require(loans.first { $0.personID == school.masha && $0.bookID == algebra })
            for loan in loans where loan.id != missing.id {
                _ = try await librarian.post("\(path)/return", ["loan": loan.id.text, "once": UUID().text])
            }
            let back = try await librarian.get("\(path)?done=back&count=8")
            #expect(back.body.contains("8 книг принято") && back.body.contains("Белова Маша: Алгебра"))
            try await expectEqual(school.browser(client, school.teacher).get(path).status, .notFound)
        }
    }

    @Test("what should be back is known to the librarian and the class's teacher, and to nobody else") func overdue() async throws {
        try await school.story { [school, place] client in
            let book = try await school.book("Дубровский", copies: 2, numbered: 500)
            _ = try await school.lend(.book(book), to: school.masha, until: school.today - 5)
            _ = try await school.lend(.book(book), to: school.pupils[1], until: school.today + 5)
            let librarian = try await school.browser(client, school.librarian)
            let teacher = try await school.browser(client, school.teacher)
            let own = try #require(try await teacher.get("/access/class-books").location)
            for page in [try await librarian.get("\(place)/library/overdue"), try await teacher.get(own)] {
                Self.isWhole(page)
                expect(page.body.contains("Белова Маша") && page.body.contains("№ 500") && !page.body.contains("Волков"))
            }
            let mother = try await school.browser(client, school.mother)
            for path in [own, "\(place)/library/overdue", "\(place)/library", "\(place)/library/rules"] {
                try await expectEqual(mother.get(path).status, .notFound, "\(path)")
            }
            try await expect(mother.get("/access/library").body.contains("нужно было вернуть до"))
            let pupil = try await school.browser(client, school.masha)
            try await expect(pupil.get("/access/library").body.contains("Дубровский"))
        }
    }

    @Test("whoever works at the school has a page of his own books, and prolongs them there; nobody else's") func ownBooks() async throws {
        try await school.story { [school, place] client in
            let book = try await school.book("Педагогическая поэма", copies: 2)
            let loan = try await school.lend(.book(book), to: school.gateGuard)
            let reader = try await school.browser(client, school.gateGuard)
            let page = try await reader.get("/access/my-books")
            Self.isWhole(page)
            let prolong = "/access/my-books/\(loan.id.text)/prolongation"
            #expect(page.body.contains("Педагогическая поэма") && page.body.contains("action=\"\(prolong)\""))
            let other = try await school.browser(client, school.teacher)
            try await expectEqual(other.post(prolong).status, .notFound)
            let empty = try await other.get("/access/my-books")
            Self.isWhole(empty)
            #expect(empty.body.contains("У вас нет книг из библиотеки"))
            let prolonged = try await reader.visit(try #require(try await reader.post(prolong).location))
            #expect(prolonged.body.contains("Продлено") && !prolonged.body.contains("/prolongation"))
            try await expectEqual(school.open(of: school.gateGuard).map(\.dueOn), [school.today + 28])
            let found = try await reader.get("\(place)/books?q=%D0%BF%D0%BE%D1%8D%D0%BC%D0%B0")
            Self.isWhole(found)
            #expect(found.body.contains("href=\"/access/my-books\""))
        }
    }

    @Test("a list of books is looked at first, loaded, and changes nothing when it is loaded again") func lists() async throws {
        try await school.story { [school, place] client in
            let librarian = try await school.browser(client, school.librarian)
            let list = """
                Название;Автор;Год издания;Класс;Предмет;Кол-во;Инвентарные номера
                Геометрия;Атанасян Л. С.;2023;7-9;Геометрия;;1001-1030
                Дубровский;Пушкин А. С.;2019;;;12;
                Ёлка;;не год;;;1;
                """
            for round in 1...2 {
                let brought = try await librarian.post("\(place)/book-lists", [:], file: "file", named: "книги.csv", Data(list.utf8))
                let address = try #require(brought.location, "\(brought.body.prefix(2000))")
                let seen = try await librarian.get(address)
                Self.isWhole(seen)
                expect(seen.body.contains("«не год»") && seen.body.contains("Загрузить</button>") == (round == 1))
                if round == 1 { _ = try await librarian.post(address) }
                let counts = try await school.database.read { [school] in try Book.search("", at: school.school, in: $0).map(\.copies) }
                expectEqual(counts, [30, 12])
            }
            let rules = "\(place)/library/rules"
            try await expectEqual(librarian.post(rules, ["days": "0", "year-end": "2027-05-25"]).status, .unprocessableContent)
            try await expectEqual(librarian.post(rules, ["days": "21", "year-end": "2027-05-25"]).status, .seeOther)
            let kept = try await school.database.read { [school] in try LoanRules.of(school.school, in: $0) }
            expectEqual(kept, LoanRules(days: 21, yearEndsMonth: 5, yearEndsDay: 25))
        }
    }
}
