import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A pupil's place on a trip that he goes on. It excuses the lessons that its hours overlap, as a confirmed note does.
///
/// No lesson is stored with it: the bells decide whenever it is read, so it follows the timetable.
package struct TripPlace: Sendable, Equatable {
    /// The part of one day that a trip takes; nil where it begins on an earlier day or ends on a later one.
    struct Hours: Sendable, Equatable {
        let title: String
        let leaves: TimeOfDay?
        let returns: TimeOfDay?

        /// - Parameter margin: minutes that count before and after.
        func takeIn(_ time: TimeOfDay, margin: Int = 0) -> Bool {
            (leaves ?? time).adding(minutes: -margin) <= time && time <= (returns ?? time).adding(minutes: margin)
        }
    }

    let id: UUID
    let personID: UUID
    let schoolID: UUID
    let title: String
    let destination: String
    let from: Day
    /// The last day, included.
    let until: Day
    let leavesAt: TimeOfDay
    let returnsAt: TimeOfDay
    let agreedAt: Date

    func hours(on day: Day) -> Hours? {
        guard from <= day, day <= until else { return nil }
        return Hours(title: title, leaves: day == from ? leavesAt : nil, returns: day == until ? returnsAt : nil)
    }

    /// Returns the confirmed note that the trip stands for in one lesson; nil if it does not overlap the lesson.
    func note(forLesson number: Int, of schoolClass: UUID, on day: Day, _ timetable: SchoolTimetable) -> AbsenceNote? {
        guard timetable.school == schoolID, let hours = hours(on: day),
            let bell = timetable.bell(number, of: schoolClass, on: day), (hours.leaves ?? bell.starts) < bell.ends,
            bell.starts < (hours.returns ?? bell.ends)
        else { return nil }
        return AbsenceNote(
            id: id, schoolID: schoolID, classID: schoolClass, personID: personID,
            term: AbsenceTerm(from: day, until: day, firstLesson: number, lastLesson: number), reason: .other,
            writtenBy: id, writtenAt: agreedAt, confirmedBy: id, confirmedAt: agreedAt, trip: title)
    }

    /// Returns its notes for the lessons in which the pupil is recorded as absent.
    func notesForAbsences(in tx: borrowing Transaction) throws -> [AbsenceNote] {
        let missed: [(UUID, Day, Int)] = try tx.rows(
            """
            select class_id, day, number from attendance join lesson on lesson.id = lesson_id
            where person_id = \(personID) and day between \(from) and \(until) and state in ('absent', 'excused')
                and lesson.school_id = \(schoolID)
            order by day, number
            """, as: UUID.self, Day.self, Int.self)
        guard !missed.isEmpty else { return [] }
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: schoolID, in: tx)
        let moves: [Day] = try Directory.moves(of: [personID], during: DayRange(from: from, until: until), in: tx)
            .filter { $0.classChange != nil }.map(\.day)
        return missed.compactMap { schoolClass, day, number -> AbsenceNote? in
            var excuse: AbsenceNote? = note(forLesson: number, of: schoolClass, on: day, timetable)
            if moves.contains(day) { excuse?.numberedIn = schoolClass }
            return excuse
        }
    }

    /// Returns the trips that these pupils go on within some days, the earliest first.
    static func of(_ pupils: [UUID], from: Day, to: Day, in tx: borrowing Transaction) throws -> [TripPlace] {
        guard !pupils.isEmpty else { return [] }
        return try tx.records(query(of: pupils, from: from, to: to), as: TripPlace.self)
    }

    static func query(of pupils: [UUID], from: Day, to: Day) -> SQL {
        query(where: "person_id = any(\(pupils)) and until_on >= \(from) and from_on <= \(to)")
    }

    static func going(where condition: SQL, in tx: borrowing Transaction) throws -> [TripPlace] {
        try tx.records(query(where: condition), as: TripPlace.self)
    }

    private static func query(where condition: SQL) -> SQL {
        """
        select id, person_id, school_id, title, destination, from_on, until_on, leaves_at, returns_at, agreed_at
        from trip_place where \(condition) and not ended order by from_on, leaves_at, id
        """
    }
}

extension TripPlace: Record {
    package init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], personID: row["person_id"], schoolID: row["school_id"], title: row["title"],
            destination: row["destination"], from: row["from_on"], until: row["until_on"], leavesAt: row["leaves_at"],
            returnsAt: row["returns_at"], agreedAt: row["agreed_at"])
    }
}
