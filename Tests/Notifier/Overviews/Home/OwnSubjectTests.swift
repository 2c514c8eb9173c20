import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

/// It is Friday, 20 November 2026. Маша is taught at home; she and Егор, her classmate, are in a course of algebra.
@Suite("A pupil's own subjects", .database(NotifierService.migrations)) struct OwnSubjectTests {
    private let school: SchoolOfTests = SchoolOfTests()
    private let course: UUID = .v7()
    private var monday: Day { school.day + 3 }
    private var now: Date { SchoolZone.moscow.date(school.day, TimeOfDay.midnight.adding(minutes: 18 * 60)) }

    private func publishMonday(version: Int64, isCancelled: Bool = false) async throws {
        func slot(_ number: Int, _ subject: String) -> LessonSlot {
            let starts: TimeOfDay = TimeOfDay.midnight.adding(minutes: (number == 15 ? 15 : 8 + number) * 60)
            return LessonSlot(
                lessonID: .derived(from: course, subject), number: number, startsAt: starts, endsAt: starts.adding(minutes: 45),
                subject: subject, isCancelled: isCancelled && number != 2, isClub: number == 15, groupID: number == 15 ? course : nil)
        }
        let lessons: [UUID: [LessonSlot]] = [school.schoolClass: [slot(1, "Алгебра"), slot(2, "Музыка")], course: [slot(15, "Профиль")]]
        let days: [Received<ClassDayChanged>] = lessons.map {
            Received(ClassDayChanged(classDayID: $0, classID: $0, schoolID: school.school, day: monday, version: version, lessons: $1))
        }
        try await school.database.transaction { [now] in try NotifierHearings.remember(days: days, at: now, in: $0) }
    }

    private func subjects(of kind: String, about pupil: UUID) async throws -> [String] {
        try await school.database.rows(
            "select facts ->> 'subject' from notice where kind = \(kind) and child_id = \(pupil)", as: String.self)
    }

    @Test("HM-7, HM-8: home and letters have his own lessons and homework, and only his marks in a course are the subject's")
    func ownLessons() async throws {
        try await school.open()
        try await publishMonday(version: 1)
        let pupils: [UUID] = [school.masha, school.egor]
        let group: GroupChanged = GroupChanged(
            groupID: course, schoolID: school.school, version: 1, kind: .course, title: "Профиль", subject: "Алгебра", classIDs: [],
            members: pupils.map { GroupMember(personID: $0) })
        let lessons: [LessonRecorded] = [(school.schoolClass, 1, "Для класса"), (course, 15, "Для курса")].map {
            LessonRecorded(lessonID: .v7(), version: 1, classID: $0, day: school.day, number: $1, subject: "Алгебра", homework: $2)
        }
        let marks: [MarkChanged] = pupils.map {
            MarkChanged(
                markID: .v7(), version: 1, personID: $0, classID: course, lessonID: lessons[1].lessonID, day: school.day, lessonNumber: 15,
                subject: "Алгебра", value: "5", weight: 1, by: "А. П. Ветрова", at: now)
        }
        try await school.database.transaction { tx in
            try Directory.apply([Told(group)], in: tx)
            try NotifierHearings.remember(lessons: lessons.map { Received($0) }, in: tx)
            try NotifierHearings.tell(marks: marks.map { Received($0) }, in: tx)
        }
        try await expectEqual(subjects(of: "mark", about: school.masha), ["Алгебра (курс)"])

        let own: OwnSubject = OwnSubject(
            pupilIDs: [school.masha], classID: school.schoolClass, subject: "Алгебра", way: .individually, groupID: course,
            first: monday - 14, last: monday + 30)
        let calendar: SchoolDaysChanged = SchoolDaysChanged(
            schoolID: school.school, version: 9, terms: [TermDays(first: own.first, last: own.last)],
            homePeriods: [HomePeriod(id: .v7(), kind: .taughtAtHome, first: own.first, last: own.last, pupilID: school.masha)],
            ownSubjects: [own])
        try await school.database.transaction { [now] tx in
            try CourseMarks.follow(at: Directory.apply([Told(calendar)], in: tx), now: now, in: tx)
        }
        try await expectEqual(subjects(of: "mark", about: school.masha), ["Алгебра"])
        try await expectEqual(subjects(of: "mark", about: school.egor), ["Алгебра (курс)"])
        let seen: [[String?]] = try await school.database.read { [school, monday] tx in
            let children: [ChildRecord] = try Directory.children(pupils, in: tx)
            let day: LessonMaterial = try LessonMaterial(of: children, on: school.day, in: tx)
            let week: WeekMaterial = try WeekMaterial(of: children, week: (school.day - 6)...school.day, sentOn: school.day, to: [], in: tx)
            return children.map { child -> [String?] in
                let all: [LessonSlot] = day.lessons(of: child, on: monday) + day.clubs(of: child, on: monday)
                expectEqual(week.lessons(of: child, on: monday), all)
                let homework: String? = day.homework(in: "Алгебра", of: child, isTaughtToday: true)
                expectEqual(week.records(of: child).map(\.homework), [homework])
                return all.map(\.subject) + [homework]
            }
        }
        expectEqual(seen, [["Музыка", "Алгебра", "Для курса"], ["Алгебра", "Музыка", "Профиль", "Для класса"]])
        let home: String = try await school.withClient(at: now) { [school] in try await school.get($0, "/notifier/home", school.mother).1 }
        #expect(home.contains("Музыка 10:00, алгебра 15:00"))

        try await publishMonday(version: 2, isCancelled: true)
        try await expectEqual(subjects(of: "lesson", about: school.masha), ["Профиль"])
    }

    @Test("HM-5, HM-7: his class's quarantine is told as one period with its reason", arguments: [false, true])
    func quarantine(isCalendarFirst: Bool) async throws {
        try await school.open()
        try await publishMonday(version: 1)
        let own: OwnSubject = OwnSubject(
            pupilIDs: [school.masha], classID: school.schoolClass, subject: "Химия", way: .individually, groupID: course,
            first: monday - 14, last: monday + 30)
        let periods: [HomePeriod] = [
            HomePeriod(id: .v7(), kind: .taughtAtHome, first: own.first, last: own.last, pupilID: school.masha),
            HomePeriod(
                id: .v7(), kind: .suspended, first: monday, last: monday + 3, classIDs: [school.schoolClass], reason: "Грипп",
                changedAt: now),
        ]
        let calendar: SchoolDaysChanged = SchoolDaysChanged(
            schoolID: school.school, version: 9, terms: [TermDays(first: own.first, last: own.last)], homePeriods: periods,
            ownSubjects: [own])
        let teller: TellOfHomeDays = try await TellOfHomeDays(
            copies: SendCopies(pages: school.parts.pages, publicAddress: school.parts.publicAddress))
        if !isCalendarFirst { try await publishMonday(version: 2, isCancelled: true) }
        try await school.database.transaction { [now] tx in
            try teller.calendarsChanged(at: Directory.apply([Told(calendar)], in: tx), now: now, in: tx)
        }
        try await publishMonday(version: 2, isCancelled: true)
        let story: ChildDay = try await school.database.read { [school, now, monday] tx in
            let child: ChildRecord = try #require(try Directory.child(school.masha, in: tx))
            let week: WeekMaterial = try WeekMaterial(of: [child], week: (school.day - 6)...school.day, sentOn: school.day, to: [], in: tx)
            expectEqual(week.cancelled(of: child, on: monday).map(\.number), [15])
            return try ChildDay(child, on: school.day, for: Sharing(guardianWith: [.diary]), at: now, in: tx)
        }
        expectEqual(story.comes.changes.map(\.number), [15], "only his own lesson is cancelled by itself")
        #expect(!story.notices.contains { !$0.isEnded && $0.lesson?.number == 1 })
        expectEqual(story.notices.compactMap(\.homeDaysNews?.days), story.comes.homeDays)
        let words: Words = Words(catalogue: try await school.parts.pages.catalogue, language: .russian, zone: .moscow)
        let home: HomeDays = try #require(story.comes.homeDays.first)
        let line: String = words.line(home).replacing("\u{A0}", with: " ")
        #expect(line.hasPrefix("Уроки с классом отменены") && line.hasSuffix("Индивидуальные занятия продолжаются. Причина: грипп"))
    }

    @Test("HM-7: the holidays of a pupil at home end with his class's") func holidays() {
        let days: SchoolDaysChanged = SchoolDaysChanged(
            schoolID: school.school, version: 1,
            terms: [TermDays(first: monday - 14, last: monday - 1), TermDays(first: monday + 7, last: monday + 60)],
            homePeriods: [HomePeriod(id: .v7(), kind: .taughtAtHome, first: monday - 14, last: monday + 30, pupilID: school.masha)])
        let calendar: ClassCalendar = ClassCalendar(
            classID: school.schoolClass, pupilID: school.masha, schoolDays: SchoolDays(days),
            holidays: [SchoolHolidays(first: monday, last: monday + 6)], changedBells: [])
        let expected: UnusualDay = .holidays(first: monday, last: monday + 6, name: nil, eve: school.day, back: monday + 7)
        expectEqual(calendar.unusualDays(from: school.day) { _ in nil }, [expected])
        let onMove: [HomeDays] = calendar.homeDays(from: monday + 29, isAtSchool: { _ in true }, isHis: { $0 == monday + 29 })
        expectEqual(onMove.map(\.last), [monday + 30], "a change of class does not cut his period")
    }

    @Test("AF-2: a cancelled meeting of a group is told to its members alone, in a notice and among the plans of letters")
    func cancelledMeeting() async throws {
        try await school.open()
        let group: GroupChanged = GroupChanged(
            groupID: course, schoolID: school.school, version: 1, kind: .club, title: "Профиль", subject: "Профиль", classIDs: [],
            members: [GroupMember(personID: school.masha)])
        try await school.database.transaction { try Directory.apply([Told(group)], in: $0) }
        for version: Int64 in [1, 2, 2] { try await publishMonday(version: version, isCancelled: version == 2) }
        try await expectEqual(subjects(of: "lesson", about: school.masha).sorted(), ["Алгебра", "Профиль"])
        try await expectEqual(subjects(of: "lesson", about: school.egor), ["Алгебра"])
        let cancelled: [String] = try await school.database.read { [school, monday] tx in
            let children: [ChildRecord] = try Directory.children([school.masha], in: tx)
            let week: WeekMaterial = try WeekMaterial(of: children, week: (school.day - 6)...school.day, sentOn: school.day, to: [], in: tx)
            return children.flatMap { week.cancelled(of: $0, on: monday) }.map(\.subject)
        }
        expectEqual(cancelled, ["Алгебра", "Профиль"])
        let home: String = try await school.withClient(at: now) { [school] in try await school.get($0, "/notifier/home", school.mother).1 }
        #expect(home.contains("Отменено занятие: Профиль"))
        try await publishMonday(version: 3)
        try await expectEqual(subjects(of: "lesson", about: school.masha).count { $0 == "Профиль" }, 2, "it is held after all")
    }

    @Test("HM-8: a backdated entry hides his absences from the class's lessons of that subject, until it is withdrawn")
    func backdated() async throws {
        try await school.open()
        let missed: [(UUID, Int, String)] = [
            (school.masha, 1, "Алгебра"), (school.masha, 2, "Музыка"), (school.egor, 3, "Алгебра"), (school.masha, 15, "Алгебра"),
        ]
        let notices: [Notice] = missed.map { pupil, number, subject in
            let absence: AttendanceChanged = AttendanceChanged(
                attendanceID: .v7(), version: 1, personID: pupil, classID: school.schoolClass, lessonID: .v7(), day: school.day,
                lessonNumber: number, subject: subject, state: .absent, at: now)
            return WhenSomethingHappens.notice(of: absence, version: 1)
        }
        try await school.database.transaction { try Notice.tell(notices, in: $0) }
        for (version, first) in [(Int64(9), school.day), (10, monday)] {
            let own: OwnSubject = OwnSubject(
                pupilIDs: [school.masha], classID: school.schoolClass, subject: "Алгебра", way: .individually, groupID: course,
                first: first, last: monday)
            let calendar: SchoolDaysChanged = SchoolDaysChanged(schoolID: school.school, version: version, terms: [], ownSubjects: [own])
            let readings: [[Notice]] = try await school.database.transaction { [school, now] tx in
                try Directory.apply([Told(calendar)], in: tx)
                let pupils: [UUID] = [school.masha, school.egor]
                let earlier: [Notice] = try ChildStanding.all(of: pupils, on: school.day + 1, in: tx).values.flatMap(\.notices)
                let ofWeek: [Notice] = try Notice.of(pupils, within: school.day...school.day, orChangedAfter: now, in: tx).map(\.notice)
                return [try Notice.of(pupils, on: school.day, in: tx), earlier, ofWeek]
            }
            let wanted: [Int] = first == monday ? [1, 2, 3, 15] : [2, 3, 15]
            for read in readings { expectEqual(read.compactMap(\.attendance?.lessonNumber).sorted(), wanted) }
        }
    }
}
