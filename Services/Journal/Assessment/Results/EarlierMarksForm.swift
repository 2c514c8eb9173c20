import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Handles the form that saves or deletes a pupil's marks from another school in one subject.
struct EarlierMarksForm {
    struct Fields: Inputs {
        let subject = Input.storedName("subject", .tr("Subject")).explained(.tr("Choose a subject."))
        let marks = Input.line(
            "marks", .tr("Marks"), maximumLength: 500, hint: .tr("One after the other, as 5 4 4 3. Empty takes them away.")
        ).or("")
        let school = Input.line("school", .tr("School"), maximumLength: 200).ifEmpty(.tr("Which school was it?"))
        let day = Input.day("day", .tr("The last day there"), hint: .tr("The marks count in the period of this day."))
            .explained(.tr("A day of this school year."))
    }

    static let inputs = Fields()
    let database: Database

    func save(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        let child = try visit.uuid("child")
        try await database.transaction { tx in
            let read = try EarlierMarksPage.Reading(visit, in: tx)
            let rules = try AssessmentRules.of(school: read.home.schoolID, in: tx)
            var errors = FieldErrors()
            if let subject = reader[inputs.subject], !read.subjects.contains(subject) {
                errors[inputs.subject] = visit.tr("Choose a subject.")
            }
            let understood = EarlierMarks.read(reader[inputs.marks] ?? "", by: rules)
            if understood == nil {
                errors[inputs.marks] = visit.tr("Marks from %@ to 5, with a space between them.", rules.givesOnes ? 1 : 2)
            }
            if let day = reader[inputs.day] {
                if day < read.year.starts || day > visit.today { errors[inputs.day] = visit.tr("A day of this school year.") }
                if try PeriodLock.of(read.home, day: day, read.plan.timetable.calendar, today: visit.today, in: tx).isShut {
                    errors[inputs.day] = visit.tr("This period is closed. The deputy head can open it again.")
                }
            }
            let (subject, _, school, day) = try reader.read(inputs.subject, inputs.marks, inputs.school, inputs.day, besides: errors)
            guard let marks = understood else { throw Problem.badRequest }
            guard !marks.isEmpty else {
                try tx.execute("delete from earlier_mark where person_id = \(child) and subject = \(subject) and day = \(day)")
                return
            }
            let name = try Directory.person(visit.viewer.personID, in: tx)?.name.initials ?? visit.viewer.name
            try tx.execute(
                """
                insert into earlier_mark (person_id, subject, day, school, marks, shown, noted_by, noted_by_name, noted_at)
                values (\(child), \(subject), \(day), \(school), \(marks.map(MarkValue.plain)), \(marks), \(visit.viewer.personID),
                    \(name), \(visit.now))
                on conflict (person_id, subject, day) do update set school = excluded.school, marks = excluded.marks, shown = excluded.shown,
                    noted_by = excluded.noted_by, noted_by_name = excluded.noted_by_name, noted_at = excluded.noted_at
                """)
        }
        return .seeOther(Routes.address("/journal/children/{child}/earlier-marks", child, query: ["saved": 1]))
    }
}
