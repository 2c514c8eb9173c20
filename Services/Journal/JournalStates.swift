import Directory
import Events
import Foundation
import JournalCore
import JournalCourses
import JournalSupplementary
import Kernel
import Messaging
import Postgres

/// What Journal can say again, state by state.
enum JournalStates {
    static let all: [Republication] = [
        .of(GroupChanged.self, revision: 2, GroupStates.page),
        .of(EnrolmentChanged.self, EnrolmentStates.page),
        .of(FundingRequested.self, FundingRequests.page),
        .of(CourseSignUpChanged.self, SignUpStates.page),
        .of(SchoolHoursChanged.self, revision: 2, PublishSchoolHours.page),
        .of(SchoolDaysChanged.self, revision: 2, PublishSchoolDays.page),
        .of(BusyTimesChanged.self, PublishBusyTimes.page),
        .of(YearResultsChanged.self, PublishYearResults.page),
        .of(CertificateTyped.self, TypedCertificates.page),
        .of(AveragesChanged.self, PublishAverages.page),
        .of(TermRiskChanged.self, WarnOfTermRisks.page),
        .of(SubmissionChanged.self, PublishSubmissions.page),
        .of(PickupChanged.self, DoorPress.page),
        .of(PickupPermissionChanged.self, PickupPermission.page),
        .of(AttendanceCheckChanged.self, AttendanceChecks.page),
        .of(ExitAlarmChanged.self, ExitAlarms.page),
        .of(ClassDayChanged.self, revision: 4) { page, tx in
            try tx.records(
                """
                select id, class_id, school_id, day, version, lessons, term_name, moves from class_day
                where \(page.rows(by: "id"))
                """
            ) { row in
                try ClassDayChanged(
                    classDayID: row["id"], classID: row["class_id"], schoolID: row["school_id"], day: row["day"],
                    version: row["version"], lessons: row["lessons", as: JSON<[LessonSlot]>.self].value, termName: row["term_name"],
                    moves: row["moves", as: JSON<[LessonMove]>?.self]?.value, ended: false)
            }
        },
        .of(MarkChanged.self, revision: 2, unarchived: unarchived(MarkChanged.self) { ($0.classID, $0.day) }) { page, tx in
            try tx.records(
                """
                select mark.id, mark.version, person_id, class_id, mark.lesson_id, day, number, subject, value,
                    \(LessonWork.joinedTenths) as tenths, \(LessonWork.joinedTitle) as work, comment, shown, previous, previous_shown,
                    given_by_name, given_at, ended, mark.place, attempt
                from mark join lesson on lesson.id = mark.lesson_id \(LessonWork.joined)
                where \(page.rows(by: "mark.id"))
                """
            ) { row in
                let mark = try GivenMark(
                    id: row["id"], version: row["version"], person: row["person_id"], place: row["place"], attempt: row["attempt"],
                    value: CellMarks.shown(row["value"], row["shown"]), comment: row["comment"],
                    previous: CellMarks.shown(previous: row["previous"], row["previous_shown"]), by: row["given_by_name"],
                    at: row["given_at"], ended: row["ended"])
                return try LessonFacts(
                    key: LessonKey(classID: row["class_id"], day: row["day"], number: row["number"]), id: row["lesson_id"],
                    subject: row["subject"], topic: nil, works: [mark.place: LessonWork(title: row["work"], tenths: row["tenths"])]
                ).changed(mark)
            }
        },
        .of(LessonRecorded.self, revision: 3, unarchived: unarchived(LessonRecorded.self) { ($0.classID, $0.day) }) { page, tx in
            try LessonRecorded.all(where: page.rows(by: "id"), in: tx)
        },
        .of(HomeworkChanged.self, unarchived: unarchived(HomeworkChanged.self) { ($0.classID, $0.due) }) { page, tx in
            try ExtraHomework.told(page.rows(by: "id"), in: tx)
        },
        .of(AttendanceChanged.self) { page, tx in
            try tx.records(
                """
                select attendance.id, attendance.version, person_id, class_id, lesson_id, day, number, subject, state, late_minutes,
                    topic, noted_at, reason
                from attendance join lesson on lesson.id = lesson_id
                where \(page.rows(by: "attendance.id"))
                """
            ) { row in
                let noted = try NotedAttendance(
                    id: row["id"], version: row["version"], person: row["person_id"],
                    state: AttendanceState(rawValue: row["state"]) ?? .present, lateMinutes: row["late_minutes"],
                    reason: row["reason", as: String?.self].flatMap(AbsenceReason.init), at: row["noted_at"])
                return try LessonFacts(
                    key: LessonKey(classID: row["class_id"], day: row["day"], number: row["number"]), id: row["lesson_id"],
                    subject: row["subject"], topic: row["topic"]
                ).changed(noted)
            }
        },
        .of(AbsenceNoteChanged.self, revision: 2) { page, tx in
            var timetables: [UUID: SchoolTimetable] = [:]
            return try AbsenceNote.rows(page.rows(by: "id"), in: tx).map { note in
                let timetable = try timetables[note.classID] ?? SchoolTimetable.of(school: note.schoolID, only: note.classID, in: tx)
                timetables[note.classID] = timetable
                return note.told(timetable)
            }
        },
        .of(DiscrepancyChanged.self) { page, tx in
            try tx.records(
                """
                select id, version, person_id, school_id, day, kind, lessons, passed_at, found_at from discrepancy
                where version > 0 and \(page.rows(by: "id"))
                """
            ) { row in
                let version: Int64 = try row["version"]
                // An even version was said last when it had been set right.
                let isSettled = version % 2 == 0
                return try DiscrepancyChanged(
                    discrepancyID: row["id"], version: version, personID: row["person_id"], schoolID: row["school_id"],
                    day: row["day"], kind: DiscrepancyKind(rawValue: row["kind"]) ?? .absentWithoutReason, lessons: row["lessons"],
                    passedAt: row["passed_at"], at: row["found_at"], ended: isSettled)
            }
        },
        .of(ControlWorkRequestChanged.self) { page, tx in
            try ControlWorkRequest.events(page.rows(by: "id"), in: tx)
        },
        .of(GradebookReminderChanged.self) { page, tx in
            try GradebookReminder.events(page.rows(by: "id"), in: tx)
        },
        .of(ResultChanged.self) { page, tx in
            try tx.records(
                """
                select id, version, person_id, school_id, grade, year, part, title, subject, value, previous, set_on, set_by_name, set_at, ended
                from result where \(page.rows(by: "id"))
                """
            ) { row in
                try ResultChanged(
                    resultID: row["id"], version: row["version"], personID: row["person_id"], schoolID: row["school_id"],
                    grade: row["grade"], year: row["year"], part: row["part"], title: row["title"], subject: row["subject"],
                    value: row["value"], previous: row["previous"], day: row["set_on"], by: row["set_by_name"], at: row["set_at"],
                    ended: row["ended"])
            }
        },
        .of(RemarkChanged.self) { page, tx in
            try tx.records(words("remark", page)) { row in
                try RemarkChanged(
                    remarkID: row["id"], version: row["version"], personID: row["person_id"], day: row["day"],
                    subject: row["subject"], text: row["body"], by: row["written_by_name"], at: row["written_at"],
                    ended: row["ended"])
            }
        },
        .of(CommentChanged.self) { page, tx in
            try tx.records(words("comment", page)) { row in
                try CommentChanged(
                    commentID: row["id"], version: row["version"], personID: row["person_id"], day: row["day"],
                    subject: row["subject"], text: row["body"], by: row["written_by_name"], at: row["written_at"],
                    ended: row["ended"])
            }
        },
    ]

    /// Returns a filter that leaves out the records of years that their class's school has archived. Those of courses all stay.
    private static func unarchived<E: Event>(
        _ type: E.Type, _ place: @escaping @Sendable (E) -> (classID: UUID, day: Day)
    ) -> @Sendable ([E], borrowing Transaction) throws -> [E] {
        { events, tx in
            let classes: [ClassRecord] = try Directory.classes(Array(Set(events.map { place($0).classID })), in: tx)
            let found: [(UUID, Int)] = try tx.rows(
                "select school_id, year from closed_year where school_id = any(\(classes.map(\.schoolID))) and is_archived",
                as: UUID.self, Int.self)
            var archived: [UUID: Set<Int>] = [:]
            for record in classes { archived[record.id] = Set(found.filter { $0.0 == record.schoolID }.map(\.1)) }
            return events.filter { archived[place($0).classID]?.contains(SchoolYear.administrative(on: place($0).day).number) != true }
        }
    }

    private static func words(_ table: String, _ page: KeysetPage) -> SQL {
        """
        select id, version, person_id, day, subject, body, written_by_name, written_at, ended from \(unescaped: table)
        where \(page.rows(by: "id"))
        """
    }
}
