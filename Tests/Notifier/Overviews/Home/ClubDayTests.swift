import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier
@testable import Web

@Suite("Clubs on the line of a day", .serialized, .database(NotifierService.migrations)) struct ClubDayTests {
    private let school = SchoolOfTests()

    private func meet(_ title: String, _ kind: GroupKind, at place: UUID, hour: Int, _ members: [GroupMember]) async throws {
        let group = GroupChanged(
            groupID: .v7(), schoolID: place, version: 1, kind: kind, title: title, subject: title, classIDs: [], members: members)
        let meeting = LessonSlot(
            lessonID: .v7(), number: 15, startsAt: try #require(TimeOfDay(hour: hour, minute: 0)),
            endsAt: try #require(TimeOfDay(hour: hour + 1, minute: 0)), subject: title, isCancelled: false, isClub: true,
            groupID: group.groupID)
        let day = ClassDayChanged(
            classDayID: .v7(), classID: group.groupID, schoolID: place, day: school.day, version: 1, lessons: [meeting])
        try await school.database.transaction { tx in
            try Directory.apply([Told(group)], in: tx)
            try NotifierHearings.remember(days: [Received(day)], in: tx)
        }
    }

    private func day(of child: UUID, _ topics: Set<Topic>, hour: Int) async throws -> ChildDay {
        try await school.database.read { [school] tx in
            let record = try #require(try Directory.child(child, in: tx))
            return try ChildDay(record, on: school.day, for: Sharing(guardianWith: topics), at: school.at(hour, 30), in: tx)
        }
    }

    @Test("DO-4: a club is on the line of its members of that day, for readers of the diary; the gates say nothing of one elsewhere")
    func line() async throws {
        try await school.open()
        let members = [GroupMember(personID: school.masha), GroupMember(personID: school.egor, until: school.day - 1)]
        try await meet("Шахматы", .club, at: school.school, hour: 15, members)
        try await meet("Плавание", .supplementary, at: .v7(), hour: 17, members)
        let masha = try await day(of: school.masha, [.diary, .attendance], hour: 15)
        expectEqual(masha.line.lessons.filter(\.isClub).map(\.startsAt.text), ["15:00", "17:00"])
        expectEqual(masha.current?.subject, "Шахматы")
        try await expect(day(of: school.masha, [.diary, .attendance], hour: 17).current == nil)
        for other in [try await day(of: school.egor, [.diary], hour: 15), try await day(of: school.masha, [.attendance], hour: 15)] {
            expect(other.line.lessons.count == 4 && other.current == nil)
        }
    }
}
