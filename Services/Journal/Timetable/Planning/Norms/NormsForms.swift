import Foundation
import Kernel
import Postgres
import Web

/// Handles the forms that change a school's norms. A figure that is not sent stays, and an empty one returns to the usual.
struct NormsForms {
    static let common: CommonNormsInputs = CommonNormsInputs()
    static let ofGrade: GradeNormsInputs = GradeNormsInputs()

    let database: Database

    func saveCommon(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        return try await change(visit, grade: nil) { norms, errors, _ in
            let inputs: CommonNormsInputs = Self.common
            let usual: WeekNorms = WeekNorms()
            for (input, path) in inputs.figures where reader.has(input) {
                norms[keyPath: path] = reader.read(input, noting: &errors) ?? usual[keyPath: path]
            }
            for (input, path) in inputs.times where reader.has(input) {
                let time: TimeOfDay? = reader.read(input, noting: &errors)
                norms[keyPath: path] = time?.minutes ?? usual[keyPath: path]
            }
            if reader.has(inputs.teachersFirst) { norms.putsTeachersFirst = reader.read(inputs.teachersFirst, noting: &errors) ?? false }
            norms.lightWeekdays = Set(reader.read(inputs.lightWeekdays, noting: &errors) ?? []).sorted()
            try errors.throwIfAny()
            if norms.lightWeekdays.isEmpty { errors[inputs.lightWeekdays] = visit.tr("Choose a day of the week.") }
            if norms.latestEnd <= norms.earliestStart { errors[inputs.latest] = visit.tr("Lessons must end later than they begin.") }
            if norms.lastHardLesson < norms.firstHardLesson {
                errors[inputs.lastHard] = visit.tr("The last lesson cannot come before the first.")
            }
        }
    }

    func saveGrade(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let reader: FormReader = try await visit.formReader()
        guard let grade = reader[Self.ofGrade.grade] else { throw Problem.notFound }
        return try await change(visit, grade: grade) { norms, errors, tx in
            let usual: WeekNorms.Limits = WeekNorms.usualLimits(grade: grade)
            var limits: WeekNorms.Limits = norms.limits(grade: grade)
            for (input, path) in Self.ofGrade.limits where reader.has(input) {
                limits[keyPath: path] = reader.read(input, noting: &errors) ?? usual[keyPath: path]
            }
            norms.ownLimits[grade] = limits == usual ? nil : limits
            for subject in try GradeNormsInputs.subjects(grade: grade, school: school, today: visit.today, in: tx) {
                let input: Input<Int?> = Self.ofGrade.points(of: subject, at: school)
                guard reader.has(input) else { continue }
                let points: Int? = reader.read(input, noting: &errors)
                norms.ownPoints[subject, default: [:]][grade] = points == SubjectDifficulty.points(of: subject, grade: grade) ? nil : points
            }
            norms.ownPoints = norms.ownPoints.filter { !$0.value.isEmpty }
        }
    }

    private func change(
        _ visit: Visit, grade: Int?, _ edit: @escaping @Sendable (inout WeekNorms, inout FieldErrors, borrowing Transaction) throws -> Void
    ) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        try await database.transaction { tx in
            try TimetableLine.lock(school: school, in: tx)
            var norms: WeekNorms = try WeekNorms.of(school: school, in: tx)
            var errors: FieldErrors = FieldErrors()
            try edit(&norms, &errors, tx)
            try errors.throwIfAny()
            try norms.store(school: school, in: tx)
        }
        return .seeOther(NormsPage.address(school, grade: grade, isSaved: true))
    }
}
