import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("Books are due on school days", .database(AccessService.migrations)) struct DueDaysTests {
    private let school = SchoolWithLibrary()

    /// Every day is a school day, except those so many days from today.
    private func close(_ off: ClosedRange<Int>, version: Int64) async throws {
        let (school, today) = (school, school.today)
        let event = SchoolDaysChanged(
            schoolID: school.school, version: version, terms: [], daysOff: off.map { today + $0 },
            workingDays: (-10...100).filter { !off.contains($0) }.map { today + $0 })
        try await school.database.transaction { tx in
            try WhenSchoolDaysChange.react(Directory.apply([Told(event)], in: tx), at: school.now, in: tx, outbox: school.outbox)
        }
    }

    private func due() async throws -> [Int] { try await school.open(of: school.masha).map { school.today.days(until: $0.dueOn) } }

    @Test("A book that would be due in the holidays is due on the first day after them, also when it is prolonged")
    func lending() async throws {
        try await school.open()
        try await close(6...20, version: 1)
        let loan = try await school.lend(.book(school.book("Каштанка", copies: 1)), to: school.masha)
        try await expectEqual(due(), [21])
        try await close(30...40, version: 2)
        _ = try await school.database.transaction { [school] in try LibraryCounter.prolong(loan.id, on: school.today, school.outbox, in: $0)
        }
        try await expectEqual(due(), [41])
    }

    @Test("Holidays that are declared later move the date once: a textbook's to the day before them, and no overdue book's")
    func afterwards() async throws {
        try await school.open()
        _ = try await school.lend(.book(school.book("Каштанка", copies: 1)), to: school.masha)
        _ = try await school.lend(.book(school.book("Алгебра", .textbook, copies: 1)), to: school.masha, until: school.today + 15)
        _ = try await school.lend(.book(school.book("Муму", copies: 1)), to: school.masha, until: school.today - 5)
        try await close(-6...(-4), version: 1)
        try await expectEqual(due(), [-5, 14, 15])
        for version: Int64 in 2...3 {
            try await close(10...16, version: version)
            try await expectEqual(due(), [-5, 9, 17])
            try await expectEqual(school.said(), 5)
        }
    }
}
