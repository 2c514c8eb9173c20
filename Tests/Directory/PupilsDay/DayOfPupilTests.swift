import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Directory

@Suite("A pupil's day", .database(Migrations.messaging, DirectoryParts.migrations)) struct DayOfPupilTests {
    private let database = TestDatabase.current.database
    private let pupil = UUID.v7()
    private let friday = Day(daysSince1970: 20_777)
    /// Three classes of one school, the last in the second shift, and a class of another school.
    private let homes: [DayPlaces.Place] = {
        let school = UUID.v7()
        return [school, school, school, .v7()].map { DayPlaces.Place(schoolID: $0, classID: .v7()) }
    }()

    /// Returns a day that he began in the first class, which an order ends some days before it.
    private func moved(to next: Int?, daysBack: Int = 0, on day: Day) -> DayPlaces {
        let from: Day = day - daysBack
        let stays: [DayPlaces.Stay] =
            (daysBack == 0 ? [DayPlaces.Stay(place: homes[0], from: nil, until: from - 1, isComing: false)] : [])
            + (next.map { [DayPlaces.Stay(place: homes[$0], from: from, until: nil, isComing: false)] } ?? [])
        return DayPlaces(pupilID: pupil, day: day, stays: stays, begun: [homes[0]])
    }

    /// Returns the classes whose lessons are his. Each class has one lesson, with the class's own identifier.
    private func classes(_ places: DayPlaces, isSeen: Bool = false, noted: [Int] = [], free: Int? = nil) -> [Int] {
        let shifts: [ShiftOfClasses] = [ShiftOfClasses(classIDs: [homes[2].classID], shift: 2)]
        let calendar = SchoolDays(SchoolDaysChanged(schoolID: homes[0].schoolID, version: 1, terms: [], shifts: shifts))
        let seenAt: Set<UUID> = isSeen ? [homes[0].schoolID] : []
        let day = DayOfPupil<LessonOutline>(places, seenAt: seenAt, noted: Set(noted.map { homes[$0].classID })) { place, _ in
            let lessons: [LessonOutline] = [LessonOutline(id: place.classID, subject: "Чтение", groupID: nil)]
            return .init(lessons: free.map { homes[$0] } == place ? [] : lessons, groups: [UUID: String](), calendar: calendar)
        }
        return day.lessons.compactMap { lesson in homes.firstIndex { $0.classID == lesson.id } }
    }

    @Test("each row of the table of lessons") func lessons() throws {
        let change: DayPlaces = moved(to: 1, on: friday)
        expectEqual([classes(change), classes(change, noted: [1]), classes(change, noted: [0, 1])], [[0], [1], [0, 1]])
        expectEqual([classes(change, free: 0), classes(moved(to: 2, on: friday))], [[1], [0, 2]])
        let september: Day = try #require(Day("2027-09-01"))
        expectEqual([classes(moved(to: 1, daysBack: 3, on: friday)), classes(moved(to: 1, on: september))], [[1], [1]])
        let transfer: DayPlaces = moved(to: 3, on: friday)
        expectEqual([classes(transfer), classes(transfer, noted: [3]), classes(moved(to: nil, on: friday))], [[0], [0, 3], [0]])
        for (next, unseen) in [(nil, []), (3, [3])] as [(Int?, [Int])] {
            let earlier: DayPlaces = moved(to: next, daysBack: 3, on: friday)
            expectEqual([classes(earlier), classes(earlier, isSeen: true)], [unseen, [0]])
        }
    }

    @Test("BS-3: a pupil finishes a school day in his former class, although it has no timetable") func withoutTimetable() {
        for (weekdays, isFinished) in [([friday.weekday], true), ([(friday - 1).weekday], false)] {
            let routines: [ClassRoutine] = [ClassRoutine(classID: homes[0].classID, weekdays: weekdays)]
            let calendar = SchoolDays(SchoolDaysChanged(schoolID: homes[0].schoolID, version: 1, terms: [], routines: routines))
            let day = DayOfPupil<LessonOutline>(moved(to: 1, on: friday)) { _, _ in
                .init(lessons: [], groups: [UUID: String](), calendar: calendar)
            }
            expectEqual([day.former?.isOwn, day.ordered?.isOwn], [isFinished, !isFinished])
        }
    }

    @Test("a pupil in no subgroup has the lessons of all of them, and a former class keeps his groups of the day before") func groups() {
        let groups: [UUID] = [.v7(), .v7()]
        let lessons: [LessonOutline] = groups.map { LessonOutline(id: $0, subject: "Труд", groupID: $0) }
        let day = DayOfPupil<LessonOutline>(moved(to: 1, on: friday)) { _, groupsOn in
            .init(lessons: lessons, groups: groupsOn < friday ? [groups[1]: "Труд"] : [UUID.v7(): ""], calendar: SchoolDays())
        }
        expectEqual(day.former?.lessons.map(\.groupID), [groups[1]])
        expectEqual(day.ordered?.lessons.count, 2)
    }

    @Test("JR-17: a note goes by its hours exactly when he has a class that it does not name") func notes() {
        func goesByHours(_ places: DayPlaces, _ named: Int) -> Bool {
            ExcusedHours(ExcusedHours.Note(classID: homes[named].classID, first: 2, from: .midnight), on: places).hours != nil
        }
        let usual = DayPlaces(of: pupil, on: friday, in: homes[0])
        let days: [(DayPlaces, Int)] = [(usual, 0), (usual, 1), (moved(to: 1, on: friday), 0), (moved(to: nil, on: friday), 0)]
        expectEqual(days.map(goesByHours), [false, true, true, false])
    }

    @Test("statements and the pure function give the same places", arguments: Seeds.of(0..<8))
    func statements(seed: Int) async throws {
        var dice = SeededGenerator(seed: 11_300 + seed)
        let events: [PupilChanged] = (0..<40).map { _ in
            let (former, next) = (homes[dice.below(4)], dice.chance(70) ? homes[dice.below(4)] : nil)
            let since: Day = friday - [0, 0, 1, 3][dice.below(4)]
            let begun: [DayPlaces.Place] = dice.some(of: [homes[dice.below(3)], homes[3]])
            let id: UUID = dice.uuid()
            return PupilChanged(
                personID: id, version: 1, schoolID: (next ?? former).schoolID, classID: next?.classID, accountNumber: "\(id)",
                pupilCode: "И", since: since,
                pastClasses: [PastClass(schoolID: former.schoolID, classID: former.classID, until: since - 1)],
                begunDays: begun.map { BegunDay(day: friday, schoolID: $0.schoolID, classID: $0.classID) }, ended: next == nil)
        }
        try await database.transaction { try Directory.apply(events.map { Told($0) }, in: $0) }
        let day: SQL = "\(friday)"
        for seenAt in [[], [homes[0].schoolID], [homes[0].schoolID, homes[3].schoolID]] {
            let expected: SQL = Directory.expectedPlace(of: "pupil.id", on: day) { "\($0) = any(\(seenAt)::uuid[])" }
            let rows: [(JSON<DayPlaces>, UUID?, UUID?)] = try await database.rows(
                """
                select \(Directory.dayPlaces(of: "pupil.id", on: day)), (select class_id from \(expected) place),
                    \(Directory.classID(of: "pupil.id", at: "\(homes[0].schoolID)", on: day))
                from unnest(\(events.map(\.personID))::uuid[]) as pupil (id)
                """, as: JSON<DayPlaces>.self, UUID?.self, UUID?.self)
            for (places, expectedClass, knownClass) in rows {
                expectEqual(places.value.expected(seenAt: Set(seenAt))?.classID, expectedClass, "\(places.value)")
                let here: DayPlaces = places.value.limited(to: homes[0].schoolID)
                expectEqual((here.finishing.first?.place ?? here.ordered)?.classID, knownClass, "\(places.value)")
            }
        }
    }
}
