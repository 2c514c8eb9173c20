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

/// On Friday Маша moves from 7 «Б», where her subgroup has English at 13:00, to 7 «Я», which has chemistry at 15:00.
@Suite("The day of a move within a school", .database(NotifierService.migrations)) struct DayOfMoveTests {
    enum Move: Sendable, CaseIterable {
        case sameShift, laterShift, earlierShift, notedInNew, notedInBoth, formerHasOnlyOtherGroup, datedBack, cancelled

        /// Her subjects, as the diary has them.
        var subjects: [String] {
            switch self {
            case .sameShift, .earlierShift: ["Английский"]
            case .laterShift, .notedInBoth: ["Английский", "Химия"]
            case .notedInNew, .formerHasOnlyOtherGroup, .datedBack, .cancelled: ["Химия"]
            }
        }
    }

    private let school: SchoolOfTests = SchoolOfTests()
    private let next: UUID = .v7()
    private let groups: [UUID] = [.v7(), .v7()]

    private func slot(_ subject: String, at hour: Int, group: UUID? = nil, isCancelled: Bool) -> LessonSlot {
        let starts: TimeOfDay = TimeOfDay.midnight.adding(minutes: hour * 60)
        return LessonSlot(
            lessonID: .derived(from: group ?? next, "lesson"), number: hour - 8, startsAt: starts, endsAt: starts.adding(minutes: 45),
            subject: subject, isCancelled: isCancelled, isClub: false, groupID: group)
    }

    private func publish(_ lessons: [LessonSlot], of schoolClass: UUID, version: Int64) async throws {
        let day: ClassDayChanged = ClassDayChanged(
            classDayID: .v7(), classID: schoolClass, schoolID: school.school, day: school.day, version: version, lessons: lessons)
        try await school.database.transaction { [school] tx in
            try NotifierHearings.remember(days: [Received(day)], at: school.at(12), in: tx)
        }
    }

    private func open(_ move: Move) async throws {
        try await school.open()
        let school: SchoolOfTests = school
        let since: Day = move == .datedBack ? school.day - 2 : school.day
        let shifts: [ShiftOfClasses] = [
            ShiftOfClasses(classIDs: [next], shift: move == .laterShift ? 2 : 1),
            ShiftOfClasses(classIDs: [school.schoolClass], shift: move == .earlierShift ? 2 : 1),
        ]
        let calendar: SchoolDaysChanged = SchoolDaysChanged(schoolID: school.school, version: 1, terms: [], shifts: shifts)
        let home: ClassChanged = ClassChanged(classID: next, schoolID: school.school, version: 1, grade: 7, letter: "Я")
        let part: GroupChanged = GroupChanged(
            groupID: groups[0], schoolID: school.school, version: 1, kind: .subgroup, title: "1", subject: "Английский",
            classIDs: [school.schoolClass], members: [GroupMember(personID: school.masha, until: since - 1)])
        // A cancelled order has taken her out of 7 «Б» today, and leaves no stay in it.
        let past: [PastClass] =
            move == .cancelled ? [] : [PastClass(schoolID: school.school, classID: school.schoolClass, until: since - 1)]
        let pupil: PupilChanged = PupilChanged(
            personID: school.masha, version: 2, schoolID: school.school, classID: next, accountNumber: "0000000000", pupilCode: "I0",
            since: move == .cancelled ? school.day - 30 : since, pastClasses: past,
            begunDays: [BegunDay(day: school.day, schoolID: school.school, classID: school.schoolClass)])
        try await school.database.transaction { tx in
            try Directory.apply([Told(calendar)], in: tx)
            try Directory.apply([Told(home)], in: tx)
            try Directory.apply([Told(pupil)], in: tx)
            try Directory.apply([Told(part)], in: tx)
        }
        let english: [LessonSlot] = groups.map { slot("Английский", at: 13, group: $0, isCancelled: false) }
        let chemistry: LessonSlot = slot("Химия", at: 15, isCancelled: false)
        try await publish(move == .formerHasOnlyOtherGroup ? [english[1]] : english, of: school.schoolClass, version: 2)
        try await publish([chemistry], of: next, version: 2)
        let noted: [LessonSlot] = move == .notedInBoth ? [english[0], chemistry] : move == .notedInNew ? [chemistry] : []
        for lesson in noted {
            try await school.tell(
                MarkChanged(
                    markID: .v7(), version: 1, personID: school.masha, classID: lesson.groupID == nil ? next : school.schoolClass,
                    lessonID: lesson.lessonID, day: school.day, lessonNumber: lesson.number, subject: lesson.subject, value: "5", weight: 1,
                    by: "А. П. Ветрова", at: school.at(11)))
        }
    }

    @Test("Home and the weekly letter have the diary's lessons", arguments: Move.allCases) func lessons(move: Move) async throws {
        try await open(move)
        let shown: [[String]] = try await school.database.read { [school] tx in
            let child: ChildRecord = try #require(try Directory.child(school.masha, in: tx))
            let home: LessonMaterial = try LessonMaterial(of: [child], on: school.day, in: tx)
            var all: [[LessonSlot]] = [home.lessons(of: child, on: school.day)]
            for sent in [school.day, school.day + 2] {
                let week: WeekMaterial = try WeekMaterial(of: [child], week: (sent - 6)...sent, sentOn: sent, to: [], in: tx)
                all.append(week.lessons(of: child, on: school.day) + week.lessonsAfterMove(of: child, on: school.day))
            }
            return all.map { $0.map(\.subject) }
        }
        expectEqual(shown, [move.subjects, move.subjects, move.subjects])
    }

    @Test("JR-17: a note for a part of the day covers its hours in both classes", arguments: [false, true])
    func partOfDay(isUntil: Bool) async throws {
        try await open(.laterShift)
        // The new class's first lesson comes after the former class's fifth.
        let chemistry: LessonSlot = slot("Химия", at: 15, isCancelled: false)
        let first: LessonSlot = LessonSlot(
            lessonID: chemistry.lessonID, number: 1, startsAt: chemistry.startsAt, endsAt: chemistry.endsAt, subject: chemistry.subject,
            isCancelled: false, isClub: false, groupID: nil)
        try await publish([first], of: next, version: 3)
        let english: LessonSlot = slot("Английский", at: 13, isCancelled: false)
        let note: AbsenceNoteChanged = AbsenceNoteChanged(
            noteID: .v7(), version: 1, personID: school.masha, schoolID: school.school, classID: school.schoolClass, from: school.day,
            until: school.day, firstLesson: isUntil ? nil : 5, lastLesson: isUntil ? 5 : nil, awayFrom: isUntil ? nil : english.startsAt,
            awayUntil: isUntil ? english.endsAt : nil, reason: .doctor, state: .sent, at: school.at(8))
        try await school.database.transaction { _ = try WhenAbsenceIsTold.remember([Received(note)], in: $0) }
        let covered: [String] = try await school.database.read { [school] tx in
            let child: ChildRecord = try #require(try Directory.child(school.masha, in: tx))
            let home: LessonMaterial = try LessonMaterial(of: [child], on: school.day, in: tx)
            let known: AbsenceNote = try #require(home.notes(about: child).first)
            return home.lessons(of: child, on: school.day).filter { known.covers($0.number, lesson: $0.lessonID, on: school.day) }
                .map(\.subject)
        }
        expectEqual(covered, isUntil ? ["Английский"] : ["Английский", "Химия"])
    }

    @Test("JR-17: a note keeps its hours when an order changes the class of its day", arguments: [Move.datedBack, Move.cancelled])
    func otherClass(move: Move) async throws {
        try await open(move)
        // Chemistry is her seventh lesson, at 15:00. Each note is for one lesson.
        let cases: [(schoolID: UUID, classID: UUID, number: Int, hour: Int)] = [
            (school.school, school.schoolClass, 7, 13), (school.school, school.schoolClass, 2, 15),
            (school.school, next, 7, 13), (UUID.v7(), UUID.v7(), 7, 13),
        ]
        let id: UUID = .v7()
        var covered: [Bool] = []
        for (index, one) in cases.enumerated() {
            let starts: TimeOfDay = TimeOfDay.midnight.adding(minutes: one.hour * 60)
            let note: AbsenceNoteChanged = AbsenceNoteChanged(
                noteID: id, version: Int64(index + 1), personID: school.masha, schoolID: one.schoolID, classID: one.classID,
                from: school.day, until: school.day, firstLesson: one.number, lastLesson: one.number, awayFrom: starts,
                awayUntil: starts.adding(minutes: 45), reason: .doctor, state: .sent, at: school.at(8))
            try await school.database.transaction { _ = try WhenAbsenceIsTold.remember([Received(note)], in: $0) }
            covered.append(try await isExcused())
        }
        // She began the day in another class, so every note goes by its hours, whichever class or school it names.
        expectEqual(covered, [false, true, false, false])
    }

    @Test("JR-17: on the day of a transfer a note of either school goes by its hours", arguments: [0, 1])
    func transfer(noted: Int) async throws {
        try await school.open()
        let school: SchoolOfTests = school
        let schools: [UUID] = [school.school, UUID.v7()]
        let classes: [UUID] = [school.schoolClass, next]
        // Mathematics is the second lesson at both schools.
        let slots: [LessonSlot] = [9, 11].map { (hour: Int) -> LessonSlot in
            let starts: TimeOfDay = TimeOfDay.midnight.adding(minutes: hour * 60)
            return LessonSlot(
                lessonID: .v7(), number: 2, startsAt: starts, endsAt: starts.adding(minutes: 45), subject: "Математика",
                isCancelled: false, isClub: false, groupID: nil)
        }
        let lyceum: SchoolChanged = SchoolChanged(
            schoolID: schools[1], version: 1, name: "Лицей", timeZone: "Europe/Moscow", modules: [], contacts: [])
        let home: ClassChanged = ClassChanged(classID: next, schoolID: schools[1], version: 1, grade: 7, letter: "Я")
        let pupil: PupilChanged = PupilChanged(
            personID: school.masha, version: 2, schoolID: schools[1], classID: next, accountNumber: "0000000000", pupilCode: "I0",
            since: school.day, pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, until: school.day - 1)],
            begunDays: [BegunDay(day: school.day, schoolID: school.school, classID: school.schoolClass)])
        let days: [ClassDayChanged] = [0, 1].map { (index: Int) -> ClassDayChanged in
            ClassDayChanged(
                classDayID: .v7(), classID: classes[index], schoolID: schools[index], day: school.day, version: 2, lessons: [slots[index]])
        }
        let absences: [Notice] = [0, 1].map { (index: Int) -> Notice in
            let entry: AttendanceChanged = AttendanceChanged(
                attendanceID: .v7(), version: 1, personID: school.masha, classID: classes[index], lessonID: slots[index].lessonID,
                day: school.day, lessonNumber: 2, subject: "Математика", state: .absent, at: school.at(12))
            return WhenSomethingHappens.notice(of: entry, version: 1)
        }
        let note: AbsenceNoteChanged = AbsenceNoteChanged(
            noteID: .v7(), version: 1, personID: school.masha, schoolID: schools[noted], classID: classes[noted], from: school.day,
            until: school.day, firstLesson: 2, lastLesson: 2, awayFrom: slots[noted].startsAt, awayUntil: slots[noted].endsAt,
            reason: .doctor, state: .confirmed, at: school.at(13))
        try await school.database.transaction { tx in
            try Directory.apply([Told(lyceum)], in: tx)
            try Directory.apply([Told(home)], in: tx)
            try Directory.apply([Told(pupil)], in: tx)
            try NotifierHearings.remember(days: days.map { Received($0) }, at: school.at(7), in: tx)
            try Notice.tell(absences, in: tx)
            try WhenAbsenceIsTold.remember([Received(note)], in: tx)
        }
        let (story, week, child): (ChildDay, WeekMaterial, ChildRecord) = try await school.database.read { tx in
            let child: ChildRecord = try #require(try Directory.child(school.masha, in: tx))
            return try (
                ChildDay(child, on: school.day, for: Sharing(guardianWith: [.diary, .attendance]), at: school.at(14), in: tx),
                WeekMaterial(of: [child], week: (school.day - 6)...school.day, sentOn: school.day, to: [], in: tx), child
            )
        }
        let expected: [Bool] = [noted != 0, noted != 1]
        let known: [[AbsenceNote]] = [story.notes ?? [], story.standing.notes, week.notes(of: child)]
        for notes in known {
            let asked: [Bool] = absences.map { $0.isUnexplainedAbsence(despite: notes) }
            expectEqual(asked, expected)
        }
        let times: [Date?] = absences.map { (absence: Notice) -> Date? in
            story.lessonTime(of: Matter(weight: .unexplainedAbsence, headline: "", line: "", notices: [absence]))
        }
        let starts: [Date?] = [school.at(9), school.at(11)]
        expectEqual(times, starts)
        let later: [TimeOfDay] = week.lessonsAtNewSchool(of: child, on: school.day).map(\.startsAt)
        expectEqual(later, [slots[1].startsAt])
    }

    private func isExcused() async throws -> Bool {
        try await school.database.read { [school] tx in
            let child: ChildRecord = try #require(try Directory.child(school.masha, in: tx))
            let home: LessonMaterial = try LessonMaterial(of: [child], on: school.day, in: tx)
            return home.isExcused(child, on: school.day)
        }
    }

    @Test("BY-08: a note for one shift does not settle an absence that may be the other shift's") func sameNumber() {
        let slots: [LessonSlot] = [14, 9].map { (hour: Int) -> LessonSlot in
            let starts: TimeOfDay = TimeOfDay.midnight.adding(minutes: hour * 60)
            return LessonSlot(
                lessonID: .v7(), number: 2, startsAt: starts, endsAt: starts.adding(minutes: 45), subject: "Химия",
                isCancelled: false, isClub: false, groupID: nil)
        }
        let covered: [Bool] = slots.map { (from: LessonSlot) -> Bool in
            let places = DayPlaces(of: school.masha, on: school.day, in: DayPlaces.Place(schoolID: school.school, classID: .v7()))
            let note = ExcusedHours.Note(classID: school.schoolClass, first: 2, from: from.startsAt)
            return WhenAbsenceIsTold.Lessons(note: note, move: .init(places: places, lessons: slots)).contains(2, lesson: nil)
        }
        expectEqual(covered, [false, true])
    }

    @Test("BY-08: «has not arrived» is settled by a note for the earliest lesson, whatever its number") func notArrived() async throws {
        try await open(.laterShift)
        // The former class begins with its fifth lesson at 13:00, and the new class with its first at 15:00.
        let chemistry: LessonSlot = slot("Химия", at: 15, isCancelled: false)
        let first: LessonSlot = LessonSlot(
            lessonID: chemistry.lessonID, number: 1, startsAt: chemistry.startsAt, endsAt: chemistry.endsAt, subject: chemistry.subject,
            isCancelled: false, isClub: false, groupID: nil)
        try await publish([first], of: next, version: 3)
        let missing: DiscrepancyChanged = DiscrepancyChanged(
            discrepancyID: .v7(), version: 1, personID: school.masha, schoolID: school.school, day: school.day,
            kind: .absentWithoutReason, lessons: [], at: school.at(13, 30))
        let alert: Notice = WhenSomethingHappens.notice(of: missing, version: 1)
        let named: [(UUID, LessonSlot)] = [(next, first), (school.schoolClass, slot("Английский", at: 13, isCancelled: false))]
        let id: UUID = .v7()
        var stays: [Bool] = []
        for (index, one) in named.enumerated() {
            let note: AbsenceNoteChanged = AbsenceNoteChanged(
                noteID: id, version: Int64(index + 1), personID: school.masha, schoolID: school.school, classID: one.0, from: school.day,
                until: school.day, firstLesson: one.1.number, awayFrom: one.1.startsAt, reason: .doctor, state: .sent, at: school.at(8))
            try await school.database.transaction { _ = try WhenAbsenceIsTold.remember([Received(note)], in: $0) }
            let notes: [AbsenceNote] = try await school.database.read { [school] tx in
                let child: ChildRecord = try #require(try Directory.child(school.masha, in: tx))
                return try LessonMaterial(of: [child], on: school.day, in: tx).notes(about: child)
            }
            stays.append(alert.isUnexplainedAbsence(despite: notes))
        }
        expectEqual(stays, [true, false])
    }

    @Test("«Not in class» goes by the entry of the later shift, whatever its number", arguments: [false, true])
    func latestEntry(isAbsentNow: Bool) async throws {
        try await open(.laterShift)
        let english: LessonSlot = slot("Английский", at: 13, group: groups[0], isCancelled: false)
        let chemistry: LessonSlot = slot("Химия", at: 15, isCancelled: false)
        let first: LessonSlot = LessonSlot(
            lessonID: chemistry.lessonID, number: 1, startsAt: chemistry.startsAt, endsAt: chemistry.endsAt, subject: chemistry.subject,
            isCancelled: false, isClub: false, groupID: nil)
        try await publish([first], of: next, version: 3)
        let entries: [(LessonSlot, UUID, Bool)] = [(english, school.schoolClass, !isAbsentNow), (first, next, isAbsentNow)]
        let notices: [Notice] = entries.map { lesson, home, isAbsent -> Notice in
            let entry: AttendanceChanged = AttendanceChanged(
                attendanceID: .v7(), version: 1, personID: school.masha, classID: home, lessonID: lesson.lessonID, day: school.day,
                lessonNumber: lesson.number, subject: lesson.subject, state: isAbsent ? .absent : .late, at: school.at(15, 10))
            return WhenSomethingHappens.notice(of: entry, version: 1)
        }
        try await school.database.transaction { try Notice.tell(notices, in: $0) }
        let story: ChildDay = try await school.database.read { [school] tx in
            let child: ChildRecord = try #require(try Directory.child(school.masha, in: tx))
            return try ChildDay(child, on: school.day, for: Sharing(guardianWith: [.diary, .attendance]), at: school.at(15, 20), in: tx)
        }
        expectEqual(story.isMissed, isAbsentNow)
    }

    @Test("A cancelled lesson is told if it was hers", arguments: Move.allCases) func alerts(move: Move) async throws {
        try await open(move)
        try await publish([slot("Химия", at: 15, isCancelled: true)], of: next, version: 3)
        let parts: [UUID] = move == .formerHasOnlyOtherGroup ? [groups[1]] : groups
        let english: [LessonSlot] = parts.map { slot("Английский", at: 13, group: $0, isCancelled: true) }
        try await publish(english, of: school.schoolClass, version: 3)
        let told: [String] = try await school.notices().compactMap(\.lesson?.subject).sorted()
        expectEqual(told, move.subjects)
    }
}
