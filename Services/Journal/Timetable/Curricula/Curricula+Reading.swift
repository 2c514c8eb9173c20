import Directory
import Events
import Foundation
import Kernel
import Postgres

extension Curricula {
    /// Reads the curricula that some pupils have had at any school. A school's timetable has its own without a statement.
    package static func of(_ pupils: [UUID], in tx: borrowing Transaction) throws -> Curricula {
        pupils.isEmpty ? Curricula() : try Curricula(rows("person_id = any(\(pupils))", in: tx))
    }

    /// Reads a school's records, for `TimetableSnapshot` alone.
    static func read(school: UUID, in tx: borrowing Transaction) throws -> [OwnSubject] { try rows("school_id = \(school)", in: tx) }

    private static func rows(_ condition: SQL, in tx: borrowing Transaction) throws -> [OwnSubject] {
        try tx.records(
            """
            select array_agg(person_id order by person_id) as pupil_ids, class_id, subject, way, group_id, from_on, until_on
            from own_subject where \(condition) group by from_on, until_on, subject, class_id, way, group_id
            order by from_on, until_on, subject, class_id, way, group_id
            """
        ) { row in
            try OwnSubject(
                pupilIDs: row["pupil_ids"], classID: row["class_id"], subject: row["subject"],
                way: StudyWay(rawValue: row["way"]) ?? .notStudied, groupID: row["group_id"], first: row["from_on"], last: row["until_on"])
        }
    }
}

extension SchoolTimetable {
    /// The subjects that the school's pupils take apart from their classes, in all years.
    package var curricula: Curricula { schoolDays.curricula }
}

extension SchoolDays {
    /// Returns the days on which a period at home takes away the lessons of a group of one.
    ///
    /// The group has the holidays of its pupil's class. A suspension of that class does not stop teaching at home.
    func closedDays(ofIndividual group: UUID, _ closed: ClosedDays) -> Set<Day> {
        curricula.all.filter { $0.groupID == group }.reduce(into: []) { found, own in
            for day in own.first...own.last where closed.closure(of: own.classID, on: day) != nil {
                if !learningDay(day, of: own.classID, pupil: own.pupilIDs.first).hasLessons { found.insert(day) }
            }
        }
    }

    /// Whether a period at home keeps a pupil from a meeting at his school. A subject of his own goes on remotely, as any lesson does.
    func keeps(_ pupil: UUID, of schoolClass: UUID, from meeting: ClubTimetable.Meeting) -> Bool {
        let learning: LearningDay = learningDay(meeting.day, of: schoolClass, pupil: pupil)
        guard curricula.own(in: meeting.group.id, of: pupil, on: meeting.day) != nil else { return learning.keepsFromClubs }
        return learning.homePeriod.flatMap { ClosedDays.Closure($0.kind) } != nil
    }
}
