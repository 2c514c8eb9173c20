import Directory
import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("The school's library", .database(AccessService.migrations)) struct LibraryTests {
    private let school = SchoolWithLibrary()

    // MARK: - Values

    @Test("Classes, inventory numbers and ISBNs are read as people write them") func written() {
        expect(Grades("7")?.text == "7" && Grades("7-9 класс") == Grades(7, 9) && Grades("9–7") == nil && Grades("13") == nil)
        expectEqual(InventoryNumbers.read("1001-1003, 7; 7\nА-12"), ["1001", "1002", "1003", "7", "А-12"])
        expectEqual(InventoryNumbers.read("0098-0101"), ["0098", "0099", "0100", "0101"])
        expectEqual(InventoryNumbers.read("2024-15"), ["2024-15"])
        expectNil(InventoryNumbers.read(String(repeating: "я", count: 201)))
        expectNil(InventoryNumbers.read(String(repeating: "1000-2999,", count: 11)))
        expect(BookFacts.isbn("978-5-09-102534-7") == "9785091025347" && BookFacts.isbn("5-02-013850-х") == "502013850X")
        expectNil(BookFacts.isbn("1001"))
        expectEqual(BookFacts.plain("  «Ёлка», Чук и Гек! "), "елка чук и гек")
    }

    @Test("Textbooks are due at the end of the school year, others after two weeks") func due() throws {
        let rules = LoanRules()
        func day(_ text: String) throws -> Day { try #require(Day(text)) }
        expectEqual(rules.due(.fiction, from: try day("2026-12-21")), try day("2027-01-04"))
        expectEqual(rules.due(.textbook, from: try day("2026-09-01")), try day("2027-05-31"))
        expectEqual(rules.due(.textbook, from: try day("2027-05-17")), try day("2027-05-31"))
        // What is given out in the last days is for the next year.
        expectEqual(rules.due(.textbook, from: try day("2027-05-25")), try day("2028-05-31"))
        let leap = LoanRules(days: 7, yearEndsMonth: 2, yearEndsDay: 29)
        expectEqual(leap.due(.textbook, from: try day("2026-12-21")), try day("2027-02-28"))
    }

    @Test("A book whose stored words have «й» as a letter and an accent is found by either spelling") func decomposed() async throws {
        try await school.open()
        let book = try await school.book("Чайка", copies: 1)
        let home = school.school
        let stored = "чаи\u{306}ка"
        _ = try await school.database.transaction { try $0.execute("update library_book set words = \(stored) where id = \(book)") }
        for typed in ["Чайка", stored] {
            let found = try await school.database.read { try Book.search(typed, at: home, limit: 5, in: $0) }
            let known = try await school.database.read { try KeepBook.known(at: home, titled: typed, in: $0) }
            expect(found.map(\.id) == [book] && Array(known.values) == [book])
        }
    }

    // MARK: - No copy has two readers

    /// A step at one of two counters.
    private enum Step: Sendable {
        case lend(LibraryCounter.Wanted, to: UUID, id: UUID)
        case takeBack(UUID)
        case toClass([UUID])
    }

    /// - Returns: whether it did what it wanted.
    private func take(_ step: Step) async throws -> Bool {
        let counter = school.counter
        let schoolClass = school.schoolClass
        do {
            switch step {
            case .lend(let wanted, let reader, let id): _ = try await school.lend(wanted, to: reader, id: id)
            case .takeBack(let loan): return try await school.database.transaction { try counter.takeBack([loan], in: $0) } == 1
            case .toClass(let books):
                return try await school.database.transaction { try counter.lend(books, toClass: schoolClass, in: $0) } > 0
            }
            return true
        } catch is LibraryCounter.Refused {
            return false
        }
    }

    @Test(
        "whatever two counters do at once, and however often: a copy is with one reader at most, and the counts agree",
        arguments: Seeds.of(0..<8))
    func interleaved(seed: Int) async throws {
        try await school.open()
        var dice = SeededGenerator(seed: seed)
        var books: [UUID] = []
        for number in 0..<3 {
            books.append(try await school.book("Книга \(number)", copies: 1 + dice.below(3), numbered: 1000 * (number + 1)))
        }
        let copies = try await school.database.rows("select id from library_copy order by number", as: UUID.self)
        var ids: [UUID] = []
        for _ in 0..<12 {
            let steps = (0..<4).map { _ -> Step in
                if !ids.isEmpty, dice.chance(35) { return .takeBack(ids[dice.below(ids.count)]) }
                if dice.chance(8) { return .toClass(dice.some(of: books)) }
                // The same form comes again now and then, at the same time too.
                let id = !ids.isEmpty && dice.chance(25) ? ids[dice.below(ids.count)] : dice.uuid()
                ids.append(id)
                let wanted: LibraryCounter.Wanted =
                    dice.chance(50) ? .copy(copies[dice.below(copies.count)]) : .book(books[dice.below(books.count)])
                return .lend(wanted, to: school.pupils[dice.below(school.pupils.count)], id: id)
            }
            let tests = self
            try await withThrowingTaskGroup(of: Bool.self) { group in
                for step in steps { group.addTask { try await tests.take(step) } }
                for try await _ in group {}
            }
            try await agrees(books)
        }
        // Everybody else has heard of each change once.
        let versions = try await school.database.rows("select coalesce(sum(version), 0)::bigint from library_loan", as: Int.self)
        try await expectEqual(school.said(), versions.first)
    }

    private func agrees(_ books: [UUID]) async throws {
        let twice = try await school.database.rows(
            "select copy_id from library_loan where returned_on is null group by copy_id having count(*) > 1", as: UUID.self)
        #expect(twice.isEmpty)
        let (all, open) = try await school.database.read { tx in
            (try Book.these(books, in: tx), try tx.rows("select book_id from library_loan where returned_on is null", as: UUID.self))
        }
        for book in all { expect(book.free + open.count { $0 == book.id } == book.copies && book.free >= 0) }
    }

    // MARK: - What happens to a book

    @Test("a family prolongs a book once, a textbook never; the librarian as often as he likes") func prolonging() async throws {
        try await school.open()
        let novel = try await school.book("Дубровский", copies: 1)
        let algebra = try await school.book("Алгебра", .textbook, copies: 1)
        let outbox = school.outbox
        let today = school.today
        let counter = school.counter
        func prolong(_ loan: Loan) async throws -> Bool {
            try await school.database.transaction { try LibraryCounter.prolong(loan.id, on: today, outbox, in: $0) }
        }
        let late = try await school.lend(.book(novel), to: school.masha, until: today - 4)
        for _ in 1...2 { try await expect(prolong(late)) }
        try await expectEqual(school.open(of: school.masha).map(\.dueOn), [today + 14])
        let textbook = try await school.lend(.book(algebra), to: school.masha, until: today + 100)
        try await expect(!prolong(textbook))
        try await school.database.transaction { try counter.extend(late.id, in: $0) }
        try await expectEqual(school.open(of: school.masha).map(\.dueOn), [today + 14, today + 100])
    }

    @Test("three days before and three days after a family is reminded, each once, and no more when the book is back") func reminders()
        async throws
    {
        try await school.open()
        let book = try await school.book("Дубровский", copies: 2)
        let work = RemindOfBooks(context: JobContext(school.database, school.outbox))
        let loan = try await school.lend(.book(book), to: school.masha, until: school.today + 10)
        let back = try await school.lend(.book(book), to: school.pupils[1], until: school.today + 10)
        let counter = school.counter
        try await school.database.transaction { _ = try counter.takeBack([back.id], in: $0) }
        let noon = try #require(TimeOfDay(hour: 12, minute: 0))
        var told: [Int: Int] = [:]
        for offset in 0...20 {
            // Nobody is woken by a book.
            try await expectEqual(work.round(at: SchoolZone.moscow.date(school.today + offset, .midnight)), 0)
            for _ in 1...2 {
                let count = try await work.round(at: SchoolZone.moscow.date(school.today + offset, noon))
                if count > 0 { told[offset, default: 0] += count }
            }
        }
        expectEqual(told, [7: 1, 13: 1])
        let known = try #require(try await school.open(of: school.masha).first)
        expect(known.id == loan.id && known.reminder == .overdue && known.changed.day == school.today + 13)
    }

    @Test("whoever leaves for another school is named with his books, and forgotten when he stays") func leaving() async throws {
        try await school.open()
        let book = try await school.book("Дубровский", copies: 3)
        for pupil in school.pupils.prefix(2) { _ = try await school.lend(.book(book), to: pupil) }
        let id = UUID.v7()
        let home = school.school
        let masha = school.masha
        func leavers(after state: TransferState, version: Int64) async throws -> [UUID] {
            let transfer = TransferChanged(
                transferID: id, version: version, personID: masha, fromSchoolID: home, toSchoolID: .v7(), toClassID: .v7(), state: state)
            return try await school.database.transaction { tx in
                try Leavers.remember(Received(transfer), in: tx)
                return try Leavers.all(of: home, in: tx).map(\.id)
            }
        }
        try await expectEqual(leavers(after: .asked, version: 1), [masha])
        try await expectEqual(school.database.read { try Leavers.going(from: home, in: $0).map(\.id) }, [masha])
        try await expect(leavers(after: .withdrawn, version: 2).isEmpty)
        let left = PupilChanged(
            personID: school.pupils[1], version: 2, schoolID: home, classID: school.schoolClass, accountNumber: "0270000001",
            pupilCode: "I44F2EUE1",
            rosterNumber: nil, ended: true)
        try await school.database.transaction { try Directory.apply([Told(left)], in: $0) }
        try await expectEqual(leavers(after: .asked, version: 1), [school.pupils[1]])
    }
}
