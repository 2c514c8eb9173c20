import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

extension DiaryPage {
    /// Something that is to be ready, and whether the pupil has ticked it off.
    struct Task: Encodable, Sendable, Equatable {
        /// The box that the pupil ticks.
        struct Tick: Encodable, Sendable, Equatable {
            let child: UUID
            /// In which it was given.
            let lesson: UUID
            /// What a press says: `1` that it is done.
            let next: String
            /// Where the reader is on the page.
            let week: String
            let place: String
        }

        let subject: String
        let text: String
        /// The day on which it was given.
        let given: Day
        /// What the teacher has attached.
        let files: [AttachedLink]
        /// Whether it was given to him and not to all who learn with him.
        let isIndividual: Bool
        let isDone: Bool
        /// That it is done, for whoever has no box to see it by.
        let done: String?
        /// For the pupil himself, until the day has passed.
        let tick: Tick?
    }

    /// How homework is shown to one reader.
    struct Tasks: Sendable {
        let child: UUID
        let today: Day
        let monday: Day
        /// Whether the reader is the pupil himself.
        let isOwn: Bool
        /// «done».
        let word: String

        func shown(_ tasks: [DueHomework.Task], for day: Day, at place: String = "day") -> [Task] {
            tasks.map { task in
                let lesson = isOwn && day >= today ? task.lesson : nil
                return Task(
                    subject: task.subject, text: task.text, given: task.given, files: task.files, isIndividual: task.isOwn,
                    isDone: task.isDone, done: task.isDone && lesson == nil ? word : nil,
                    tick: lesson.map {
                        .init(child: child, lesson: $0, next: task.isDone ? "0" : "1", week: monday.iso, place: place)
                    })
            }
        }
    }
}

/// A pupil ticks off what he has done; nobody does it for him. The form names the new state, so it is idempotent.
struct TickHomework {
    struct Fields: Inputs {
        let isDone = Input.choice("done", among: [("1", true, nil), ("0", false, nil)]).or(true)
        /// Where he was in the diary.
        let week = DiaryPage.week.optional
        let place = Input.choice("place", among: [("day", "day", nil), ("next", "next", nil)]).optional
    }

    static let inputs = Fields()
    let database: Database

    func answer(_ visit: Visit) async throws -> Answer {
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
            return try tx.execute(
                """
                insert into homework_done (person_id, lesson_id, homework, done_at)
                select \(child), id, homework, \(visit.now) from lesson
                where id = \(lesson) and homework is not null and \(WrittenLesson.isOf(schoolClass))
                on conflict (person_id, lesson_id) do update set homework = excluded.homework, done_at = excluded.done_at
                """) > 0
        }
        guard isKnown else { throw Problem.notFound }
        let week: Day? = reader[Self.inputs.week]
        let place = reader[Self.inputs.place] ?? "day"
        return .seeOther(
            Routes.address("/journal/children/{child}/diary", child, query: ["week": week], fragment: "\(place)-\(lesson.text)"))
    }
}
