import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// Handles the deputy head's forms about terms, special days and bells. Every form is idempotent.
struct SchoolYearForms {
    static let term = TermInputs()
    static let unusualDay = UnusualDayInputs()
    static let bell = BellInputs()
    static let shortDay = ShortDayInputs()
    static let weekCount = WeekCountInputs()

    let database: Database
    let outbox: Outbox

    /// Makes a change, announces the days that it alters, and leads back to the page with the bells of `shift`,
    /// `weekday` or `variant`.
    func save(
        _ visit: Visit, shift: Int? = nil, weekday: Int? = nil, variant: UUID? = nil,
        _ body: @escaping @Sendable (UUID, borrowing Transaction) throws -> Void
    ) async throws -> Answer {
        let school = try visit.uuid("school")
        try await database.transaction { [outbox] tx in
            let following: FollowLessons = try FollowLessons(school: school, in: tx)
            try body(school, tx)
            try following.run(at: visit.now, in: tx, outbox: outbox)
            try AnnounceClassDays(school: school).run(at: visit.now, in: tx, outbox: outbox)
        }
        return .seeOther(
            Routes.address(
                "/journal/schools/{school}/school-year", school,
                query: [
                    "saved": 1, "shift": shift, "weekday": weekday, "variant": variant,
                    "part": SchoolYearPart(postedTo: visit.path)?.rawValue,
                ]))
    }

    /// Replaces the terms of this school year and later ones with those in the form; earlier years stay.
    func terms(_ visit: Visit) async throws -> Answer {
        do {
            return try await saveTerms(visit, within: nil) { "ends_on >= \($0.firstDay(ofYearWith: visit.today))" }
        } catch let preview as TermChanges.Preview {
            return .page(try await SchoolYearPage(for: visit, database, preview: preview), .ok)
        }
    }

    /// Replaces the terms of the coming year with those in the form; all other years stay.
    func nextTerms(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let days = ComingYear(today: visit.today).days
        do {
            _ = try await saveTerms(visit, within: days) { _ in "starts_on between \(days.lowerBound) and \(days.upperBound)" }
        } catch let preview as TermChanges.Preview {
            return .page(try await NextTermsPage(for: visit, database, preview: preview), .ok)
        }
        return .seeOther(Routes.address("/journal/schools/{school}/school-year/next", school, query: ["saved": 1]))
    }

    /// Stores the terms of the form in place of those that meet the condition `replaced`.
    ///
    /// - Throws: ``TermChanges/Preview``, with nothing stored, if the form asks for a preview and has not seen this one.
    private func saveTerms(
        _ visit: Visit, within days: ClosedRange<Day>?, replaced: @escaping @Sendable (SchoolCalendar) -> SQL
    ) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let terms: [SchoolCalendar.Term] = try Self.typedTerms(reader, within: days, visit)
        let (withHolidays, asksForPreview, seen) = try reader.read(Self.term.withHolidays, Self.term.preview, Self.term.seen)
        return try await save(visit) { school, tx in
            let before: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
            if withHolidays { try PublicHolidays(within: terms, before.calendar, today: visit.today).store(at: school, in: tx) }
            try tx.execute("delete from term where school_id = \(school) and \(replaced(before.calendar))")
            for term in terms { try term.store(at: school, in: tx) }
            guard asksForPreview else { return }
            let changes: TermChanges = try TermChanges(since: before, today: visit.today, in: tx)
            if let preview = changes.preview(at: school, visit), preview.seen != seen { throw preview }
        }
    }

    /// Reads and validates the terms in a form.
    /// - Parameter days: the range in which every term must begin; nil for any.
    static func typedTerms(_ reader: FormReader, within days: ClosedRange<Day>? = nil, _ visit: Visit) throws -> [SchoolCalendar
        .Term]
    {
        let inputs = Self.term
        var errors = FieldErrors()
        var terms: [SchoolCalendar.Term] = []
        let needsNames = try reader.read(inputs.needsNames)
        for row in TermInputs.rows {
            let title = inputs.name.row(row)
            let first = inputs.starts.row(row)
            let last = inputs.ends.row(row)
            guard let name = reader.read(title, noting: &errors) else {
                let hasDays = [first, last].contains { reader.form[$0.name]?.allSatisfy(\.isWhitespace) == false }
                if needsNames, hasDays, errors[title] == nil { errors[title] = visit.tr("Write the name, or empty the whole line.") }
                continue
            }
            let starts = reader.read(first, noting: &errors)
            let ends = reader.read(last, noting: &errors)
            let grades = reader.read(inputs.grades.row(row), noting: &errors)
            if let starts, let ends, ends < starts { errors[last] = visit.tr("Not before the first day.") }
            guard let starts, let ends, let grades, starts <= ends else { continue }
            if SchoolCalendar.Term.isTooLong(starts, ends) { errors[last] = visit.tr("No term is so long: check the years.") }
            if days?.contains(starts) == false { errors[first] = visit.tr("This day belongs to another school year.") }
            if let other = terms.first(where: { $0.starts <= ends && starts <= $0.ends && GradeRange.meet($0.grades, grades) }) {
                errors[first] = visit.tr("It overlaps «%@».", other.name)
            }
            terms.append(.init(name: name, starts: starts, ends: ends, grades: grades))
        }
        if terms.isEmpty, errors.messages.isEmpty { errors["terms"] = visit.tr("A year has at least one term.") }
        try errors.throwIfAny()
        return terms
    }

    func addDay(_ visit: Visit) async throws -> Answer {
        let inputs = Self.unusualDay
        let (day, works, reason) = try await visit.formReader().read(inputs.day, inputs.works, inputs.reason)
        return try await save(visit) { school, tx in
            try tx.execute(
                """
                insert into unusual_day (school_id, day, works_as, name) values (\(school), \(day), \(works == 0 ? nil : works), \(reason))
                on conflict (school_id, day) do update set works_as = excluded.works_as, name = excluded.name
                """)
        }
    }

    func endDay(_ visit: Visit) async throws -> Answer {
        guard let day = Day(try visit.parameter("day")) else { throw Problem.notFound }
        return try await save(visit) { school, tx in
            try tx.execute("delete from unusual_day where school_id = \(school) and day = \(day)")
        }
    }

    func bells(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.bell
        // The page has them hidden. A variant that cannot be read never means the bells of every day.
        guard let (shift, weekday, variant) = try? reader.read(inputs.plan.shift, inputs.plan.weekday, inputs.plan.variant) else {
            throw Problem.badRequest
        }
        var errors = FieldErrors()
        let bells: [Int: SchoolBells.Bell] = Self.typedBells(reader, noting: &errors)
        let plan = SchoolBells.Plan(shift: shift, weekday: weekday)
        if bells.isEmpty, variant == nil, errors.messages.isEmpty, plan == .init() {
            errors["bells"] = visit.tr("Without bells nobody knows when lessons are.")
        }
        try errors.throwIfAny()
        if let variant {
            return try await save(visit, shift: shift, variant: variant) { school, tx in
                guard try SchoolBells.of(school: school, in: tx).variants[variant] != nil else { throw Problem.notFound }
                try BellVariant.replace(variant, shift: shift, with: bells, in: tx)
            }
        }
        return try await save(visit, shift: shift, weekday: weekday) { school, tx in
            try SchoolBells.replace(plan, with: bells, school: school, in: tx)
        }
    }

    /// Reads and validates the times of lessons in a form.
    static func typedBells(_ reader: FormReader, noting errors: inout FieldErrors) -> [Int: SchoolBells.Bell] {
        let inputs: BellInputs = bell
        let visit: Visit = reader.visit
        var bells: [Int: SchoolBells.Bell] = [:]
        for number in 0...14 {
            let from = inputs.from.row(number)
            let to = inputs.to.row(number)
            let starts = reader.read(from, noting: &errors)
            let ends = reader.read(to, noting: &errors)
            guard starts != nil || ends != nil, errors[from] == nil, errors[to] == nil else { continue }
            guard let starts, let ends, starts < ends else {
                errors[to] = visit.tr("A time after the beginning.")
                continue
            }
            if let other = bells.first(where: { $0.value.starts < ends && starts < $0.value.ends }) {
                errors[from] = visit.tr("Lesson %@ is at that time.", other.key)
            }
            bells[number] = .init(starts: starts, ends: ends)
        }
        return bells
    }
}
