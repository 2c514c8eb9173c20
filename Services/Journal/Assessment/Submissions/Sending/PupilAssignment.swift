import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The assignment and the pupil that a request's path names, with his work and whether the reader may send it.
struct PupilAssignment: Sendable {
    let child: ChildRecord
    let task: Assignment
    let work: Submission?
    let deadline: Assignment.Deadline?
    /// Whether the reader is the pupil or a legal guardian.
    let isSender: Bool
    /// Why no work is taken; nil if it is.
    let obstacle: String?

    /// - Throws: `Problem.notFound` unless the pupil was given the task or has sent work for it.
    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let pupil: UUID = try visit.uuid("child")
        let powers: Powers = try Directory.powers(of: visit.viewer, about: [pupil], at: visit.now, on: visit.today, in: tx)
        guard let child = try Directory.child(pupil, in: tx), let task = try Assignment.find(visit.uuid("assignment"), in: tx) else {
            throw Problem.notFound
        }
        try Self.checkReader(of: task, by: child, visit, in: tx)
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: task.schoolID, in: tx)
        let isOwnSchool: Bool = child.schoolID == task.schoolID
        let zone: SchoolZone = try isOwnSchool ? visit.zone : Directory.zone(of: task.schoolID, in: tx)
        self.child = child
        self.task = task
        work = try Submission.find(task: task.id, pupil: pupil, in: tx)
        deadline = task.deadline(timetable, zone)
        isSender = visit.viewer.personID == pupil || powers.may(.representChild, pupil)
        if work == nil, try !Self.isGiven(task, to: child, dueOn: deadline?.day ?? task.lesson.day, timetable, in: tx) {
            throw Problem.notFound
        }
        // A programme of another organisation takes the work of its members.
        let isAway: Bool =
            try child.hasLeft
            || !isOwnSchool && !OwnClubs.of(pupil, from: visit.today, to: visit.today, in: tx).belongs(to: task.groupID, on: visit.today)
        if work?.state == .accepted {
            obstacle = visit.tr("The teacher has accepted the work, so it cannot be replaced.")
        } else if isAway {
            obstacle = visit.tr("The pupil has left this school, so work is not taken.")
        } else if !task.isRequired || timetable.isDropped(task.lesson.lessonID, of: task.groupID, on: task.lesson.day) {
            obstacle = visit.tr("This homework is not handed in through the diary now.")
        } else if try SubmissionWindow(for: [task], timetable, zone, today: visit.today, in: tx).closedOn(task) != nil {
            obstacle = visit.tr("The period is closed, so work is not taken.")
        } else {
            obstacle = nil
        }
    }

    /// Keeps what a pupil handed in at a former school from the staff of his present one.
    ///
    /// - Throws: `Problem.notFound` unless the reader is of the family, or works at the task's school.
    static func checkReader(of task: Assignment, by child: ChildRecord, _ visit: Visit, in tx: borrowing Transaction) throws {
        guard child.schoolID != task.schoolID, visit.viewer.personID != child.id,
            try !Directory.children(of: visit.viewer, .seeDiary, at: visit.now, in: tx).contains(where: { $0.id == child.id }),
            try !Directory.workplaces(of: visit.viewer, .seeDiary, in: tx).contains(task.schoolID)
        else { return }
        let stays: [ClassStay] = try Directory.stays(ofPupils: [child.id], includingComing: false, in: tx)
        if stays.contains(where: { $0.schoolID == task.schoolID }) { throw Problem.notFound }
    }

    /// Whether the task is a pupil's. A newcomer catches up with his class's tasks, but not with those of last year's pupils.
    private static func isGiven(
        _ task: Assignment, to child: ChildRecord, dueOn day: Day, _ timetable: SchoolTimetable, in tx: borrowing Transaction
    ) throws -> Bool {
        guard task.concerns(child.id, dueOn: day, timetable) else { return false }
        guard task.namedPupils == nil else { return true }
        let given: Day = task.lesson.day
        let places: [UUID] = try tx.rows(
            """
            select place_id, from_on from \(Directory.placesOfLearning) p
            where person_id = \(child.id) and school_id = \(task.schoolID) and coalesce(until_on >= \(given), true)
            """, as: UUID.self, Day?.self
        ).filter { !timetable.calendar.hasTurned(after: given, by: $0.1 ?? given) }.map(\.0)
        if places.contains(task.groupID) { return true }
        // Who is in no subgroup of the subject yet has the homework of all of them.
        guard let part = timetable.part(task.groupID), let schoolClass = part.classIDs.first(where: places.contains) else { return false }
        return try OwnGroups.of([child.id], in: tx).learns(child.id, in: part, task.subject, of: schoolClass, on: day, by: timetable)
    }
}
