import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

extension DiaryPage {
    /// A homework task as the diary shows it, with whether the pupil has ticked it off.
    struct Task: Encodable, Sendable, Equatable {
        /// The box that the pupil ticks.
        struct Tick: Encodable, Sendable, Equatable {
            let child: UUID
            /// The ID of the lesson that set the homework.
            let lesson: UUID
            /// The value that a press sends: `1` marks the task as done, `0` as not done.
            let next: String
            /// The diary's week, to which the form returns.
            let week: String
            let place: String
        }

        let subject: String
        let text: String
        /// The day on which the homework was set.
        let given: Day
        /// What the teacher has attached.
        let files: [AttachedLink]
        /// Whether the task was set for this pupil individually, not for the whole class or group.
        let isIndividual: Bool
        let isDone: Bool
        /// The word «done», shown for a finished task where there is no box to tick.
        let done: String?
        /// The box to tick; offered only to the pupil himself, until the due day has passed.
        let tick: Tick?
        /// The way to the work, if the task is handed in through the diary.
        var submission: HandIn.Link?
        /// What the page says in place of ``text`` if there is nothing to do: «не задано» or «учитель ещё не записал».
        var missing: String?
    }

    /// Turns homework tasks into the rows that one user sees.
    struct Tasks: Sendable {
        let child: UUID
        let today: Day
        let monday: Day
        /// Whether the reader is the pupil himself.
        let isOwn: Bool
        let visit: Visit

        func shown(_ tasks: [DueHomework.Task], for day: Day, at place: String = "day") -> [Task] {
            tasks.map { task in
                let lesson = isOwn && day >= today && task.handIn == nil && HomeworkText.isTask(task.text) ? task.lesson : nil
                let isDone: Bool = task.isDone && task.missing == nil
                return Task(
                    subject: task.subject, text: task.text, given: task.given, files: task.files, isIndividual: task.isOwn,
                    isDone: isDone, done: isDone && lesson == nil ? visit.tr("done") : nil,
                    tick: lesson.map {
                        .init(child: child, lesson: $0, next: task.isDone ? "0" : "1", week: monday.iso, place: place)
                    }, submission: task.handIn?.link(of: child, dueOn: day, visit), missing: task.missing?.words(visit))
            }
        }
    }
}

/// A pupil ticks off what he has done; nobody does it for him. The form names the new state, so it is idempotent.
package struct TickHomework {
    package struct Fields: Inputs {
        let isDone = Input.choice("done", among: [("1", true, nil), ("0", false, nil)]).or(true)
        /// The diary's week, to which the response redirects.
        let week = DiaryPage.week.optional
        let place = Input.choice("place", among: [("day", "day", nil), ("next", "next", nil), ("home", "home", nil)]).optional
    }

    package static let inputs = Fields()
    let database: Database

    package init(database: Database) { self.database = database }

    package func answer(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let lesson = try visit.uuid("lesson")
        guard visit.viewer.isPupil, visit.viewer.personID == child else { throw Problem.notFound }
        let reader = try await visit.formReader()
        let isDone = reader[Self.inputs.isDone] ?? true
        let isKnown = try await database.transaction { tx -> Bool in
            guard isDone else {
                try tx.execute("delete from homework_done where person_id = \(child) and lesson_id = \(lesson)")
                return true
            }
            guard let schoolClass = try Directory.child(child, in: tx)?.classID else { return false }
            let ticked: String? = try tx.first(
                """
                insert into homework_done (person_id, lesson_id, homework, done_at)
                select \(child), id, homework, \(visit.now) from lesson
                where id = \(lesson) and homework is not null and (\(WrittenLesson.isOf(schoolClass)) or exists (
                    select from \(Directory.placesOfLearning) p
                    where p.person_id = \(child) and p.place_id = coalesce(lesson.group_id, lesson.class_id)
                        and lesson.day between coalesce(p.from_on, lesson.day) and coalesce(p.until_on, lesson.day)))
                on conflict (person_id, lesson_id) do update set homework = excluded.homework, done_at = excluded.done_at
                returning homework
                """, as: String.self)
            // «Не задано» cannot be done. The error rolls the tick back.
            guard HomeworkText.isTask(ticked) else { throw Problem.notFound }
            return true
        }
        guard isKnown else { throw Problem.notFound }
        let week: Day? = reader[Self.inputs.week]
        let place = reader[Self.inputs.place] ?? "day"
        if place == "home" { return .seeOther(Routes.address("/notifier/home", fragment: "set-\(child.text)")) }
        return .seeOther(
            Routes.address("/journal/children/{child}/diary", child, query: ["week": week], fragment: "\(place)-\(lesson.text)"))
    }
}
