import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Computes for which work a pupil or a teacher has something to do today.
enum OpenSubmissions {
    /// For how many days after its own missing work is asked for. It is taken for longer.
    static let daysOverdue: Int = 6

    private struct Standing {
        let pupil: UUID
        let stage: SubmissionChanged.Stage
        var reviewedAt: Date?
    }

    /// Returns the open states of some tasks of a school, without their versions.
    static func of(_ ids: [UUID], at school: UUID, today: Day, in tx: borrowing Transaction) throws -> [SubmissionChanged] {
        let all: [Assignment] = try Assignment.all(where: "a.id = any(\(ids))", in: tx)
        guard !all.isEmpty else { return [] }
        let zone: SchoolZone = try Directory.zone(of: school, in: tx)
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
        let window: SubmissionWindow = try SubmissionWindow(for: all, timetable, zone, today: today, in: tx)
        let tasks: [Assignment] = all.filter { window.closedOn($0) == nil }
        let groups: [UUID] = Set(tasks.map(\.groupID)).sorted()
        let teachers: [UUID: [GroupTeacher]] = try Directory.teachers(of: groups, on: today, in: tx)
        let standings: [UUID: [Standing]] = try standings(in: tasks.map(\.id), tx)
        let returnedTo: [UUID] = Set(standings.values.joined().filter { $0.stage == .returned }.map(\.pupil)).sorted()
        let atSchool: [UUID] = try Directory.children(returnedTo, in: tx).filter { !$0.hasLeft && $0.schoolID == school }.map(\.id)
        var members: [Day: [UUID: [ChildRecord]]] = [today: try Directory.members(ofGroups: groups, on: today, in: tx)]
        var states: [SubmissionChanged] = []
        for task in tasks {
            let due: Day? = task.deadline(timetable, zone)?.day
            let isAsked: Bool = task.isRequired && !timetable.isDropped(task.lesson.lessonID, of: task.groupID, on: task.lesson.day)
            let present: Set<UUID> = isAsked ? Set(members[today]?[task.groupID]?.map(\.id) ?? []) : []
            // A pupil who has changed class may still correct what was returned to him.
            let correcting: Set<UUID> = isAsked ? present.union(atSchool) : []
            let known: [Standing] = standings[task.id] ?? []
            var open: [Standing] = known.filter { $0.stage == .handedIn || $0.stage == .returned && correcting.contains($0.pupil) }
            if let due, today <= due + daysOverdue {
                if members[due] == nil { members[due] = try Directory.members(ofGroups: groups, on: due, in: tx) }
                let asked: Set<UUID> = present.intersection(members[due]?[task.groupID]?.map(\.id) ?? []).subtracting(known.map(\.pupil))
                open += asked.filter { task.concerns($0, dueOn: due, timetable) }.map { Standing(pupil: $0, stage: .notHandedIn) }
            }
            states += open.map {
                SubmissionChanged(
                    submissionID: Submission.id(task: task.id, pupil: $0.pupil), version: 0, taskID: task.id, personID: $0.pupil,
                    schoolID: school, subject: task.subject, due: due, stage: $0.stage,
                    returnedAt: $0.stage == .returned ? $0.reviewedAt : nil,
                    reviewerIDs: $0.stage == .handedIn ? task.reviewers(among: teachers) : [])
            }
        }
        return states
    }

    /// Returns the pupils who need not be asked for each task. A mark without a work, as for one on paper, counts as accepted.
    private static func standings(in tasks: [UUID], _ tx: borrowing Transaction) throws -> [UUID: [Standing]] {
        try tx.rows(
            """
            select task_id, person_id, \(Submission.stateColumn), (
                select date_trunc('second', max(reviewed_at)) from submission_review where submission_id = s.id and withdrawn_at is null)
            from submission s where task_id = any(\(tasks))
            union all
            select task_id, person_id, 'accepted', null from assignment_mark a where task_id = any(\(tasks)) and (
                exists (select from mark where (lesson_id, person_id, place) = (a.lesson_id, a.person_id, a.place) and not ended)
                or exists (
                    select from owed_mark
                    where (lesson_id, person_id, place) = (a.lesson_id, a.person_id, a.place) and homework in ('done', 'partly')))
            """, as: UUID.self, UUID.self, String.self, Date?.self
        ).reduce(into: [:]) { found, row in
            let (task, pupil, stage, moment) = row
            found[task, default: []].append(Standing(pupil: pupil, stage: .init(rawValue: stage) ?? .accepted, reviewedAt: moment))
        }
    }
}

extension Assignment {
    /// Returns who is asked to review its work, out of the teachers of groups.
    func reviewers(among teachers: [UUID: [GroupTeacher]]) -> [UUID] {
        Set((teachers[groupID] ?? []).filter { lesson.isMeeting || $0.subject == subject }.map(\.personID)).sorted()
    }
}
