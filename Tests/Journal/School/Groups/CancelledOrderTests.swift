import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Directory
@testable import Journal
@testable import JournalCore

@Suite("Groups after a wrong order", .serialized, .database(JournalService.migrations)) struct CancelledOrderTests {
    private let school: School = School()
    private let otherClass: UUID = .v7()
    private let half: UUID = .v7()
    private let otherHalf: UUID = .v7()
    private let club: UUID = .v7()

    private func open() async throws {
        try await school.open()
        try await change { tx in
            let other: ClassChanged = ClassChanged(classID: otherClass, schoolID: school.school, version: 1, grade: 7, letter: "А")
            try Directory.apply([Told(other)], in: tx)
            for (id, classes) in [(half, [school.schoolClass]), (otherHalf, [otherClass]), (club, [])] {
                _ = try StudyGroups.found(id, id == club ? .club : .subgroup, "1", "Язык", classes: classes, school: school.school, in: tx)
            }
            for id in [half, club] { _ = try GroupPeople.join(school.masha, id, from: School.today - 30, in: tx) }
        }
    }

    private func change(_ body: @escaping @Sendable (borrowing Transaction) throws -> Void) async throws {
        try await school.database.transaction { tx in
            try body(tx)
            try GroupStates.changed([half, otherHalf, club], in: tx)
            try GroupStates.tell(in: tx, outbox: school.outbox)
        }
    }

    /// Masha's days in her subgroup, in the other class's subgroup, and in the club.
    private func days() async throws -> [String] {
        var all: [String] = []
        for group in [half, otherHalf, club] { all.append(try await school.publishedDays(in: group).joined(separator: " ")) }
        return all
    }

    @Test("a leaving that is cancelled or redated gives the days back, also those of a group that was joined after its day")
    func leaving() async throws {
        try await open()
        for (day, left) in [(0, "-30…-1"), (-10, "-30…-11"), (-3, "-30…-4"), (-40, ""), (-1, "-30…-2")] {
            try await school.order([(day, nil)])
            try await expectEqual(days(), [left, "", left])
        }
        try await school.order([], coming: (5, nil))
        try await expectEqual(days(), ["-30…", "", "-30…"])
        try await school.order([(-40, nil)])
        try await school.order([], after: 30)
        try await expectEqual(days(), ["-30…", "", "-30…"])
        try await expectEqual(school.database.rows("select count(*) from interrupted_member", as: Int.self), [0])
        try await expectEqual(school.outgoing(SeatsLost.self).count, 0)
    }

    @Test("a place in the new class follows the day of the move, and does not outlive its cancellation")
    func otherClassMeanwhile() async throws {
        try await open()
        try await school.order([(-5, otherClass)])
        try await change { _ = try GroupPeople.join(school.masha, otherHalf, from: School.today - 5, in: $0) }
        try await expectEqual(days(), ["-30…-6", "-5…", "-30…"])
        try await school.order([(-2, otherClass)])
        try await expectEqual(days(), ["-30…-3", "-2…", "-30…"])
        try await school.order([], coming: (20, otherClass))
        try await school.order([], coming: (20, otherClass), after: 10)
        try await expectEqual(days(), ["-30…", "20…", "-30…"])
        try await school.order([], after: 10)
        try await expectEqual(days(), ["-30…", "", "-30…"])
        try await school.order([(60, otherClass)], after: 60)
        try await expectEqual(days(), ["-30…59", "", "-30…"])
    }

    @Test("a pupil who really left is not put back, and keeps what he is given anew")
    func realReturn() async throws {
        try await open()
        try await school.order([(0, nil)])
        try await school.order([(0, nil), (90, school.schoolClass)], after: 90)
        try await expectEqual(days(), ["-30…-1", "", "-30…-1"])
        try await change { _ = try GroupPeople.join(school.masha, club, from: School.today + 90, in: $0) }
        try await school.order([(0, nil), (90, school.schoolClass)], after: 91)
        try await expectEqual(days(), ["-30…-1", "", "-30…-1 90…"])
    }

    @Test("what the school has ended meanwhile stays ended")
    func endedMeanwhile() async throws {
        try await open()
        try await school.order([(-5, nil)])
        try await change { tx in
            try StudyGroups.close(club, on: School.today, in: tx)
            _ = try GroupPeople.leave(school.masha, half, from: School.today - 8, in: tx)
        }
        try await school.order([])
        try await expectEqual(days(), ["-30…-9", "", "-30…-1"])
    }
}
