import Events
import Foundation
import Kernel
import Support
import Testing

@testable import Journal
@testable import JournalCore

private func day(_ text: String) -> Day { Day(text)! }

private func time(_ text: String) -> TimeOfDay { TimeOfDay(text)! }

@Suite("Rules of absence") struct AbsenceRulesTests {
    @Test("a note takes in its days, or of one day the lessons it names") func terms() {
        let week = AbsenceTerm(from: day("2026-11-18"), until: day("2026-11-20"))
        let dentist = AbsenceTerm(from: day("2026-11-20"), until: day("2026-11-20"), firstLesson: 3, lastLesson: 4)
        #expect(week.takesIn(1, on: day("2026-11-18")) && !week.takesIn(1, on: day("2026-11-21")))
        expectEqual((1...6).filter { dentist.takesIn($0, on: day("2026-11-20")) }, [3, 4])
        expect(week.takesIn(dentist) && !dentist.takesIn(week) && week.takesIn(week))
        let leaves = AbsenceTerm(from: day("2026-11-20"), until: day("2026-11-20"), firstLesson: 4)
        #expect(leaves.takesIn(AbsenceTerm(from: leaves.from, until: leaves.from, firstLesson: 5)) && !leaves.takesIn(dentist))
    }

    @Test("AB-3, AB-4: Monday 6 of 6 through illness, Tuesday 2 of 6, Wednesday late: one day, eight lessons, one late") func counts() {
        let schoolClass = UUID.v7()
        func entry(_ text: String, _ number: Int, _ state: AttendanceState, _ reason: AbsenceReason? = nil) -> AbsenceCount.Entry {
            .init(classID: schoolClass, day: day(text), number: number, state: state, reason: reason)
        }
        let entries =
            (1...6).map { entry("2026-11-16", $0, .excused, .illness) } + (1...2).map { entry("2026-11-17", $0, .absent) }
            + [entry("2026-11-18", 1, .late)]
        let missed = AbsenceCount(entries) { _, _ in Set(1...6) }
        expect((missed.days, missed.illDays) == (1, 1) && (missed.lessons, missed.illLessons) == (8, 6))
        expect((missed.open, missed.late, missed.withoutReason) == (2, 1, 0))
        expectEqual(AbsenceCount(entries) { _, _ in [] }.days, 0, "of a day whose lessons nobody knows")
    }

    /// Lessons at 9:00 and 10:00; what the register says of each, `.` where nobody has written.
    fileprivate func pupilDay(
        _ register: String, gate: [String] = [], isGateInUse: Bool = true, note: AbsenceTerm? = nil, confirmedBy: UUID? = nil
    ) -> PupilDay {
        let notes = note.map {
            [
                AbsenceNote(
                    id: .v7(), schoolID: .v7(), classID: .v7(), personID: .v7(), term: $0, reason: .illness, writtenBy: .v7(),
                    writtenAt: Date(), confirmedBy: confirmedBy)
            ]
        }
        let lessons = register.enumerated().map { index, sign in
            PupilDay.Lesson(
                number: index + 1, starts: time("\(9 + index):00"), ends: time("\(9 + index):45"),
                state: sign == "." ? nil : sign == "н" ? .absent : sign == "б" ? .excused : .present, reason: sign == "б" ? .illness : nil)
        }
        return PupilDay(
            passages: gate.map { .init(time: time(String($0.dropFirst())), isEntering: $0.hasPrefix("+")) }, lessons: lessons,
            notes: notes ?? [], day: day("2026-11-20"), isGateInUse: isGateInUse)
    }

    @Test("the latest that is known says where a pupil is") func places() {
        let today = AbsenceTerm(from: day("2026-11-20"), until: day("2026-11-20"))
        let cases: [(PupilDay, String, PupilDay.Place)] = [
            (pupilDay("..", gate: ["+8:31"]), "8:35", .here(since: time("8:31"))),
            (pupilDay(".."), "8:35", .unknown), (pupilDay(".."), "9:05", .missing), (pupilDay("..", isGateInUse: false), "9:05", .unknown),
            (pupilDay("..", note: today), "8:35", .excused), (pupilDay("н."), "9:20", .missing), (pupilDay("б."), "9:20", .excused),
            (pupilDay("н.", note: today), "9:20", .excused), (pupilDay("н.", gate: ["+9:50"]), "9:55", .here(since: time("9:50"))),
            (pupilDay("+.", gate: ["+8:50", "-9:50"]), "9:55", .left(time("9:50"))),
            // A missed lesson does not take him out of the school while the gate has him inside.
            (pupilDay("+н", gate: ["+8:50"]), "10:20", .here(since: time("8:50"))),
            (pupilDay("б.", gate: ["+8:50"]), "9:20", .here(since: time("8:50"))),
            (pupilDay("+н", gate: ["+8:50", "-9:50"]), "10:20", .missing), (pupilDay("+н", isGateInUse: false), "10:20", .missing),
            (pupilDay("+.", isGateInUse: false), "9:20", .here(since: nil)), (pupilDay("", gate: []), "9:20", .unknown),
        ]
        for (index, (pupil, at, place)) in cases.enumerated() { expectEqual(pupil.place(at: time(at)), place, "case \(index)") }
    }
}

extension AbsenceRulesTests {
    @Test("BY-08: only a confirmed note for that part of the day explains a lesson missed inside the school") func missedInside() {
        let date: Day = day("2026-11-20")
        let second: AbsenceTerm = AbsenceTerm(from: date, until: date, firstLesson: 2, lastLesson: 2)
        let whole: AbsenceTerm = AbsenceTerm(from: date, until: date)
        let teacher: UUID = .v7()
        func denied(_ register: String, _ note: AbsenceTerm, _ confirmedBy: UUID?) -> [Int]? {
            pupilDay(register, gate: ["+8:05"], note: note, confirmedBy: confirmedBy).discrepancy(at: time("10:50"))?.lessons
        }
        expectNil(denied("+б", second, teacher))
        expectEqual(denied("+н", second, nil), [2])
        expectEqual(denied("нб", second, teacher), [1])
        expectEqual(denied("+б", whole, teacher), [2])
    }

    @Test("BY-08: the table of what gate, register and parents say together") func discrepancies() {
        let today = AbsenceTerm(from: day("2026-11-20"), until: day("2026-11-20"))
        let first: AbsenceTerm = AbsenceTerm(from: today.from, until: today.until, firstLesson: 1, lastLesson: 1)
        var moved: PupilDay = pupilDay("..", gate: ["+8:50", "-9:50"])
        moved.otherBells = [SchoolTimetable.Bell(starts: time("9:00"), ends: time("9:45"))]
        let cases: [(PupilDay, String, Discrepancy?)] = [
            (pupilDay("н.", gate: ["+8:50"]), "9:20", Discrepancy(kind: .markedAbsent, lessons: [1], passedAt: time("8:50"))),
            // At school though his parents say that he is ill; late by half a lesson; ill since the first bell.
            (pupilDay("б.", gate: ["+8:50"]), "9:20", Discrepancy(kind: .markedAbsent, lessons: [1], passedAt: time("8:50"))),
            (pupilDay("н.", gate: ["+9:30"], note: today), "9:40", nil), (pupilDay("б."), "9:40", nil),
            (pupilDay("+.", gate: ["+8:50", "-9:50"]), "9:55", Discrepancy(kind: .leftEarly, lessons: [2], passedAt: time("9:50"))),
            (pupilDay("+.", gate: ["+8:50", "-9:50"], note: today), "9:55", nil), (pupilDay("++", gate: ["+8:50", "-9:50"]), "10:20", nil),
            (pupilDay("++", gate: ["+8:50", "-10:40"]), "10:50", nil),
            // He went out after the roll was called; he went home with the class in which he began the day.
            (pupilDay("+.", gate: ["+8:50", "-9:20"]), "9:55", Discrepancy(kind: .leftEarly, lessons: [2], passedAt: time("9:20"))),
            (moved, "9:55", nil),
            // One «н» does not shrink a day on which nothing has seen him, and a note covers only its own lessons.
            (pupilDay("н."), "9:20", Discrepancy(kind: .absentWithoutReason, lessons: [])), (pupilDay("н.", note: today), "9:20", nil),
            (pupilDay("+н"), "10:20", Discrepancy(kind: .absentWithoutReason, lessons: [2])), (pupilDay("..", note: first), "10:05", nil),
            (pupilDay("б.", note: first), "10:15", Discrepancy(kind: .absentWithoutReason, lessons: [])),
            (pupilDay("н.", isGateInUse: false), "9:20", Discrepancy(kind: .absentWithoutReason, lessons: [1])),
            (pupilDay(".."), "9:05", nil), (pupilDay(".."), "9:15", Discrepancy(kind: .absentWithoutReason, lessons: [])),
            (pupilDay("..", isGateInUse: false), "9:15", nil), (pupilDay("+."), "9:30", nil), (pupilDay("..", note: today), "9:15", nil),
        ]
        for (index, (pupil, at, found)) in cases.enumerated() { expectEqual(pupil.discrepancy(at: time(at)), found, "case \(index)") }
    }
}

@Suite("How a term goes") struct StandingTests {
    @Test("JR-19: equal averages share a place, whatever they were made of; an average of 3.5 makes a 4") func places() {
        let first = UUID.v7()
        let second = UUID.v7()
        let third = UUID.v7()
        let none = UUID.v7()
        let standings = [
            first: Standing(subjects: ["Алгебра": .init(marks: 14, weights: 3)]),
            second: Standing(subjects: ["Алгебра": .init(marks: 9, weights: 2), "Труд": .init(marks: 19, weights: 4)]),
            third: Standing(subjects: ["Алгебра": .init(marks: 7, weights: 2), "Труд": .init(marks: 10, weights: 3)]), none: Standing(),
        ]
        expectEqual(Standing.places(in: standings), [first: 1, second: 1, third: 3])
        expect(standings[third]?.quality == 50 && standings[second]?.quality == 100 && standings[none]?.quality == nil)
    }
}
