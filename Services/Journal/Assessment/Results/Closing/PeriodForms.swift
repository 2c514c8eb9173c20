import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Handles the deputy head's forms: close a grade's period, reopen it, withdraw a closing, set assessment rules.
struct PeriodForms {
    static let opening = OpeningInputs()
    static let takingBack = TakingBackInputs()
    static let rules = AssessmentRuleInputs()
    let database: Database
    let copies: KeepReports

    private struct Part {
        let school: UUID
        let year: Int
        let part: ResultPart
        let grade: Int
        let shown: String

        init(_ visit: Visit) throws {
            school = try visit.uuid("school")
            let query = PeriodsPage.query
            guard let year = visit.query(query.chosen.year), let part = visit.query(query.chosen.part), !part.isForHeads,
                let grade = visit.query(query.grade)
            else { throw Problem.badRequest }
            self.year = year
            self.part = part
            self.grade = grade
            shown = (visit.query(query.shown) ?? part).key
        }

        var answer: Answer {
            .seeOther(
                Routes.address(
                    "/journal/periods", query: ["school": school, "year": year, "part": shown, "saved": 1], fragment: "grade-\(grade)"))
        }
    }

    /// Closes a period, ends its openings if it was closed before, and keeps a copy of the parallel's reports.
    func close(_ visit: Visit) async throws -> Answer {
        let one = try Part(visit)
        let copy = try await database.transaction { tx -> UUID? in
            let name = try Directory.person(visit.viewer.personID, in: tx)?.name.initials ?? visit.viewer.name
            let opened = try tx.execute(
                """
                update period_opening set ended = true
                where (school_id, year, part, grade) = (\(one.school), \(one.year), \(one.part.key), \(one.grade)) and not ended
                """)
            let closed = try tx.execute(
                """
                insert into closed_period as known (school_id, year, part, grade, closed_by, closed_by_name, closed_at)
                values (\(one.school), \(one.year), \(one.part.key), \(one.grade), \(visit.viewer.personID), \(name), \(visit.now))
                on conflict (school_id, year, part, grade) do update set closed_by = excluded.closed_by,
                    closed_by_name = excluded.closed_by_name, closed_at = excluded.closed_at
                where \(opened > 0)
                """)
            try GradebookReminder.recheck(school: one.school, in: tx)
            return closed == 0 ? nil : try KeepReports.note(one.school, year: one.year, one.part, grade: one.grade, visit, in: tx)
        }
        // The period is closed whatever becomes of the copy: the page of reports offers to make one that is missing.
        if let copy { try? await copies.make(copy, of: one.school, isHurried: true, visit) }
        return one.answer
    }

    func open(_ visit: Visit) async throws -> Answer {
        let one = try Part(visit)
        let (chosen, until, reason) = try await visit.formReader().read(Self.opening.schoolClass, Self.opening.until, Self.opening.reason)
        try await database.transaction { tx in
            if let chosen {
                guard try Directory.schoolClass(chosen, in: tx)?.schoolID == one.school else { throw Problem.badRequest }
            }
            let isClosed =
                try tx.first(
                    "select grade from closed_period where (school_id, year, part, grade) = (\(one.school), \(one.year), \(one.part.key), \(one.grade))",
                    as: Int.self) != nil
            guard try isClosed || AssessmentRules.of(school: one.school, in: tx).lessonDays != nil else { throw Problem.badRequest }
            let name = try Directory.person(visit.viewer.personID, in: tx)?.name.initials ?? visit.viewer.name
            // The same form sent twice is one opening.
            let id = UUID.derived(
                from: one.school, "opening \(one.year) \(one.part.key) \(one.grade) \(chosen?.text ?? "") \(until) \(reason)")
            try tx.execute(
                """
                insert into period_opening
                    (id, school_id, year, part, grade, class_id, until_on, reason, opened_by, opened_by_name, opened_at)
                values (\(id), \(one.school), \(one.year), \(one.part.key), \(one.grade), \(chosen), \(until), \(reason),
                    \(visit.viewer.personID), \(name), \(visit.now))
                on conflict (id) do update set opened_at = excluded.opened_at, ended = false
                """)
        }
        return one.answer
    }

    /// Takes a closing back: the period is open without a last day, until it is closed again.
    func takeBack(_ visit: Visit) async throws -> Answer {
        let one = try Part(visit)
        let reason = try await visit.formReader().read(Self.takingBack.reason)
        try await database.transaction { tx in
            let place: SQL = "(school_id, year, part, grade) = (\(one.school), \(one.year), \(one.part.key), \(one.grade))"
            guard try tx.first("select grade from closed_period where \(place) for update", as: Int.self) != nil else {
                throw Problem.badRequest
            }
            let isDone = try tx.first(
                "select exists (select from period_opening where \(place) and takes_back and not ended)", as: Bool.self)
            guard isDone != true else { return }
            let name = try Directory.person(visit.viewer.personID, in: tx)?.name.initials ?? visit.viewer.name
            try tx.execute(
                """
                insert into period_opening
                    (id, school_id, year, part, grade, until_on, reason, opened_by, opened_by_name, opened_at, takes_back)
                values (\(UUID.v7(at: visit.now)), \(one.school), \(one.year), \(one.part.key), \(one.grade), '2199-12-31', \(reason),
                    \(visit.viewer.personID), \(name), \(visit.now), true)
                """)
        }
        return one.answer
    }

    func rule(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let reader = try await visit.formReader()
        let inputs = Self.rules
        let (five, four, three, fewestMarks, mostMissed, lessonDays, before, after, hours) = try reader.read(
            inputs.five, inputs.four, inputs.three, inputs.fewestMarks, inputs.mostMissed, inputs.lessonDays, inputs.resultsBefore,
            inputs.resultsAfter, inputs.extracurricularHours)
        guard three < four, four < five else { throw FieldErrors(inputs.four, visit.tr("A 4 begins above a 3 and below a 5.")) }
        try await database.transaction { tx in
            // What a form does not ask about stays.
            var rules = try AssessmentRules.of(school: school, in: tx)
            (rules.five, rules.four, rules.three, rules.fewestMarks, rules.mostMissed) = (five, four, three, fewestMarks, mostMissed)
            rules.retakes = reader[inputs.retakes] ?? rules.retakes
            rules.behaviour = reader[inputs.behaviour] ?? rules.behaviour
            if reader.has(inputs.countsOwed) { rules.countsOwed = reader[inputs.countsOwed] ?? false }
            if reader.has(inputs.givesOnes) { rules.givesOnes = reader[inputs.givesOnes] ?? false }
            if reader.has(inputs.lessonDays) { rules.lessonDays = lessonDays }
            if reader.has(inputs.resultsBefore) { rules.resultsBefore = before }
            if reader.has(inputs.resultsAfter) { rules.resultsAfter = after }
            if reader.has(inputs.extracurricularHours) { rules.extracurricularHours = hours }
            try rules.save(school: school, in: tx)
        }
        return .seeOther(Routes.address("/journal/periods", query: ["school": school, "saved": 1]))
    }
}
