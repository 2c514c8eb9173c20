import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// What the deputy head says about terms, days and bells. Sending a form twice changes nothing the second time.
struct SchoolYearForms {
    let database: Database
    let outbox: Outbox

    func save(_ visit: Visit, _ place: String = "", _ body: @escaping @Sendable (UUID, borrowing Transaction) throws -> Void)
        async throws -> Answer
    {
        let school = try visit.uuid("school")
        try await database.transaction { [outbox] tx in
            try body(school, tx)
            try AnnounceClassDays(school: school).run(at: visit.now, in: tx, outbox: outbox)
        }
        return .seeOther("/journal/schools/\(school.text)/school-year?saved=1\(place)")
    }

    /// The terms of this year as the list says, and no others; earlier years stay.
    func terms(_ visit: Visit) async throws -> Answer {
        let form = try await visit.form()
        var wrong = FieldErrors()
        var terms: [SchoolCalendar.Term] = []
        for index in 0..<20 {
            // A line without a name is none.
            guard let name = form["name-\(index)"]?.trimmingCharacters(in: .whitespaces), !name.isEmpty, name.count <= 40 else { continue }
            let (starts, ends) = (Day(form["starts-\(index)"] ?? ""), Day(form["ends-\(index)"] ?? ""))
            let grades = GradeRange.read(form["grades-\(index)"] ?? "")
            if starts == nil { wrong["starts-\(index)"] = visit.tr("A day, please.") }
            if ends == nil { wrong["ends-\(index)"] = visit.tr("A day, please.") }
            if let starts, let ends, ends < starts { wrong["ends-\(index)"] = visit.tr("Not before the first day.") }
            if grades == nil { wrong["grades-\(index)"] = visit.tr("Grades like 10–11, or nothing for all.") }
            guard let starts, let ends, let grades, starts <= ends else { continue }
            if SchoolCalendar.Term.isTooLong(starts, ends) { wrong["ends-\(index)"] = visit.tr("No term is so long: check the years.") }
            if let other = terms.first(where: { $0.starts <= ends && starts <= $0.ends && GradeRange.meet($0.grades, grades) }) {
                wrong["starts-\(index)"] = visit.tr("It overlaps «%@».", other.name)
            }
            terms.append(.init(name: name, starts: starts, ends: ends, grades: grades))
        }
        if terms.isEmpty, wrong.messages.isEmpty { wrong["terms"] = visit.tr("A year has at least one term.") }
        try wrong.throwIfAny()
        return try await save(visit) { [terms] school, tx in
            let begin = try SchoolCalendar.of(school: school, in: tx).firstDay(ofYearWith: visit.today)
            try tx.execute("delete from term where school_id = \(school) and ends_on >= \(begin)")
            for term in terms {
                try tx.execute(
                    """
                    insert into term (id, school_id, name, starts_on, ends_on, grades)
                    values (\(UUID.derived(from: school, "term \(term.name) \(term.starts)")), \(school), \(term.name), \(term.starts), \(term.ends),
                        \(term.grades))
                    on conflict (id) do update set ends_on = excluded.ends_on, grades = excluded.grades
                    """)
            }
        }
    }

    func addDay(_ visit: Visit) async throws -> Answer {
        let form = try await visit.form()
        guard let day = Day(form["day"] ?? ""), abs(day.days(until: visit.today)) <= 400 else {
            throw FieldErrors(["day": visit.tr("A day of this school year or the next.")])
        }
        guard let works = Int(form["works"] ?? ""), (0...7).contains(works) else { throw Problem.badRequest }
        let reason = String((form["reason"] ?? "").trimmingCharacters(in: .whitespacesAndNewlines).prefix(80))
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
        let form = try await visit.form()
        guard let shift = Int(form["shift"] ?? ""), (1...3).contains(shift), let weekday = Int(form["weekday"] ?? ""),
            (0...7).contains(weekday)
        else {
            throw Problem.badRequest
        }
        var wrong = FieldErrors()
        var bells: [Int: SchoolBells.Bell] = [:]
        for number in 0...14 {
            let (from, to) = (form["from-\(number)"] ?? "", form["to-\(number)"] ?? "")
            guard !from.isEmpty || !to.isEmpty else { continue }
            guard let starts = TimeOfDay(from), let ends = TimeOfDay(to), starts < ends else {
                wrong["to-\(number)"] = visit.tr("A time after the beginning.")
                continue
            }
            if let other = bells.first(where: { $0.value.starts < ends && starts < $0.value.ends }) {
                wrong["from-\(number)"] = visit.tr("Lesson %@ is at that time.", other.key)
            }
            bells[number] = .init(starts: starts, ends: ends)
        }
        let plan = SchoolBells.Plan(shift: shift, weekday: weekday)
        let variant = form["variant"].flatMap { UUID(uuidString: $0) }
        if bells.isEmpty, variant == nil, wrong.messages.isEmpty, plan == .init() {
            wrong["bells"] = visit.tr("Without bells nobody knows when lessons are.")
        }
        try wrong.throwIfAny()
        if let variant {
            return try await save(visit, "&shift=\(shift)&variant=\(variant.text)") { [bells] school, tx in
                guard try BellVariant.of(school: school, in: tx)[variant] != nil else { throw Problem.notFound }
                try BellVariant.replace(variant, shift: shift, with: bells, in: tx)
            }
        }
        return try await save(visit, "&shift=\(shift)&weekday=\(weekday)") { [bells] school, tx in
            try SchoolBells.replace(plan, with: bells, school: school, in: tx)
        }
    }

    /// Which classes learn in the second shift.
    func shifts(_ visit: Visit) async throws -> Answer {
        let late = Set(try await visit.form().all("late").compactMap { UUID(uuidString: $0) })
        return try await save(visit, "&shift=2") { school, tx in
            let known = try Directory.classes(ofSchool: school, in: tx).map(\.id).filter(late.contains)
            try tx.execute("delete from class_shift where school_id = \(school)")
            try tx.execute(
                "insert into class_shift (class_id, school_id, shift) select id, \(school), 2 from unnest(\(known)) as late (id)")
        }
    }
}
