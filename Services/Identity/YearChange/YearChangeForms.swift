import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Lists
import Messaging
import Postgres
import Tables
import Web

/// The handlers of the forms of a change of year.
struct YearChangeForms: Sendable {
    let database: Database
    let outbox: Outbox

    func begin(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let today = visit.today
        try await change(visit) { _ = try YearChange.begin(at: school, on: today, in: $0, outbox) }
        return .seeOther(Routes.address("/identity/schools/{school}/year-change", school))
    }

    func arrange(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = YearChangeRoutes.classes
        let school = try visit.uuid("school")
        var errors = FieldErrors()
        var destinations: [UUID: ClassName?] = [:]
        for row in reader.rows(of: inputs.destination) {
            guard let id = UUID(uuidString: row), let typed = reader.read(inputs.destination.row(row), noting: &errors) else { continue }
            let name = ClassName(typed)
            if name == nil, !typed.isEmpty, !typed.folded.hasPrefix("выпуск") {
                errors[inputs.destination.row(row)] = visit.tr(EntryRefused.gradeUnknown.text)
            }
            destinations.updateValue(name, forKey: id)
        }
        var teachers: [ClassName: UUID?] = [:]
        for row in reader.rows(of: inputs.teacher) {
            guard let name = ClassName(row) else { continue }
            teachers.updateValue(reader.read(inputs.teacher.row(row), noting: &errors), forKey: name)
        }
        try errors.throwIfAny()
        do {
            try await change(visit) { [destinations, teachers] in
                try editor(visit, at: school).arrange(destinations, teachers: teachers, in: $0, outbox)
            }
        } catch EditYearPlan.Refused.destination(let id, let refused) {
            throw FieldErrors(inputs.destination.row(id.text), visit.tr(refused.text))
        } catch EditYearPlan.Refused.teacher(let name, let text) {
            throw FieldErrors(inputs.teacher.row(name.compact), visit.tr(text))
        }
        if reader[inputs.isOfPreview] == true {
            return .seeOther(Routes.address("/identity/schools/{school}/year-change/preview", school))
        }
        return .seeOther(Routes.address("/identity/schools/{school}/year-change/classes", school, query: ["saved": 1]))
    }

    func decide(_ visit: Visit) async throws -> Answer {
        let inputs = YearChangeRoutes.decision
        let classID = try visit.uuid("class")
        let (pupils, word, target, reason, elsewhere) = try await visit.formReader().read(
            inputs.pupils, inputs.decision, inputs.schoolClass, inputs.reason, inputs.elsewhere)
        let choice = YearDecision(rawValue: word).map { YearPlan.Choice(decision: $0, reason: reason, elsewhere: elsewhere) }
        do {
            try await change(visit) { tx in
                guard let school = try tx.first("select school_id from class where id = \(classID)", as: UUID.self) else {
                    throw Problem.notFound
                }
                try editor(visit, at: school).decide(choice, to: target, about: pupils, of: classID, in: tx, outbox)
            }
        } catch EditYearPlan.Refused.pupil(let name, let refused) {
            let text = visit.tr(refused.text)
            switch refused {
            case .notNextGrade, .notSameGrade, .needsClass: throw FieldErrors(inputs.schoolClass, text)
            case .needsReason, .cannotFinish: throw FieldErrors(inputs.reason, text)
            case .notInClass: throw FieldErrors(inputs.pupils, text)
            default: throw FieldErrors(inputs.decision, name.map { "\($0.listed). \(text)" } ?? text)
            }
        }
        return .seeOther(Routes.address("/identity/classes/{class}/year-change", classID, query: ["saved": 1]))
    }

    func expect(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = YearChangeRoutes.newcomer
        let school = try visit.uuid("school")
        var errors = FieldErrors()
        let name = inputs.person.name(in: reader, noting: &errors)
        let gender = inputs.person.gender(of: name, in: reader, noting: &errors)
        let parent = self.parent(in: reader, noting: &errors)
        let (birthDate, className, number) = try reader.read(
            Input.birth(on: visit.today), inputs.schoolClass, inputs.person.number, besides: errors)
        guard let name, let gender else { throw Problem.badRequest }
        var roster = try Roster(files: [])
        let child = PupilLine(
            school: "", className: className, person: RosterPerson(number: number ?? "", name: name, gender: gender), birthDate: birthDate)
        roster.pupils = [Roster.Line(content: child, file: "", number: 1)]
        roster.guardians = parent.map { [Roster.Line(content: $0, file: "", number: 1)] } ?? []
        let command = ExpectNewcomers(roster: roster, school: school, by: visit.viewer.personID, today: visit.today, now: visit.now)
        try await change(visit) { tx in
            guard let bad = try command.run(in: tx, outbox).report.badLines.first else { return }
            throw FieldErrors([number == nil ? inputs.person.surname.name : inputs.person.number.name: visit.tr(bad.why)])
        }
        return .seeOther(Routes.address("/identity/schools/{school}/year-change/newcomers", school, query: ["saved": 1]))
    }

    func remove(_ visit: Visit) async throws -> Answer {
        let ids = try await visit.formReader().read(YearChangeRoutes.removed)
        let school = try visit.uuid("school")
        try await change(visit) { try editor(visit, at: school).remove(newcomers: ids, in: $0, outbox) }
        return .seeOther(Routes.address("/identity/schools/{school}/year-change/newcomers", school))
    }

    func confirm(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = YearChangeRoutes.papers
        let school = try visit.uuid("school")
        var errors = FieldErrors()
        let day = reader[inputs.isNow] == true ? visit.today : reader.read(inputs.day, noting: &errors)
        if day == nil, errors[inputs.day] == nil { errors[inputs.day] = visit.tr("Write the first day in the new classes.") }
        let papers = inputs.papers(for: day, in: reader, noting: &errors)
        try errors.throwIfAny()
        guard let day else { throw Problem.badRequest }
        let command = ConfirmYearChange(
            school: school, day: day, papers: papers, by: visit.viewer.personID, today: visit.today, now: visit.now)
        do {
            try await database.transaction { try command.run(in: $0, outbox) }
        } catch let taken as YearOrders.NumberTaken {
            throw FieldErrors(inputs.number.row(taken.kind.rawValue), visit.tr(OrderRefused.numberTaken.text))
        } catch let refused as YearRefused {
            // Journal is asked by the beginning, which the refusal has taken back.
            if refused == .resultsUnknown { _ = try await begin(visit) }
            throw FieldErrors(inputs.day, visit.tr(refused.text))
        }
        return .seeOther(Routes.address("/identity/schools/{school}/year-change", school))
    }

    func withdraw(_ visit: Visit) async throws -> Answer {
        let command = WithdrawYearChange(school: try visit.uuid("school"), by: visit.viewer.personID, today: visit.today, now: visit.now)
        try await change(visit) { try command.run(in: $0, outbox) }
        return .seeOther(Routes.address("/identity/schools/{school}/year-change", command.school))
    }

    func undo(_ visit: Visit) async throws -> Answer {
        let command = UndoYearChange(school: try visit.uuid("school"), by: visit.viewer.personID, today: visit.today, now: visit.now)
        let kept = try await change(visit) { try command.run(in: $0, outbox) }
        return .seeOther(Routes.address("/identity/schools/{school}/year-change", command.school, query: ["kept": kept > 0 ? kept : nil]))
    }

    func askAgain(_ visit: Visit) async throws -> Answer {
        let command = AskYearPartsAgain(school: try visit.uuid("school"), today: visit.today, now: visit.now)
        try await change(visit) { try command.run(in: $0, outbox) }
        return .seeOther(Routes.address("/identity/schools/{school}/year-change", command.school, query: ["saved": 1]))
    }

    private func editor(_ visit: Visit, at school: UUID) -> EditYearPlan {
        EditYearPlan(school: school, by: visit.viewer.personID, today: visit.today, now: visit.now)
    }

    /// Runs a transaction and rethrows `YearRefused` as a conflict: the state has changed since the page was opened.
    private func change<Value: Sendable>(_ visit: Visit, _ work: @escaping @Sendable (borrowing Transaction) throws -> Value) async throws
        -> Value
    {
        do { return try await database.transaction { try work($0) } } catch let refused as YearRefused { throw Problem(refused, visit) }
    }

    private func parent(in reader: FormReader, noting errors: inout FieldErrors) -> GuardianLine? {
        let inputs = YearChangeRoutes.newcomer
        let visit = reader.visit
        let written = reader.read(inputs.parent, noting: &errors)
        let relation = reader.read(inputs.relation, noting: &errors)
        let contact = RosterContact(phone: reader.read(inputs.phone, noting: &errors), email: reader.read(inputs.email, noting: &errors))
        guard written != nil || relation != nil || contact != RosterContact() else { return nil }
        guard let name = written.flatMap({ WrittenName($0).likeliest?.withCapitals }) else {
            if errors[inputs.parent] == nil { errors[inputs.parent] = visit.tr("Write the parent's surname and name.") }
            return nil
        }
        if let fault = NameRule.fault(of: name) { errors[inputs.parent] = visit.tr(fault.text) }
        guard let gender = Gender(toldBy: name) ?? Gender(relation: relation ?? "") else {
            errors[inputs.relation] = visit.tr("The name does not say whether it is the mother or the father: write it here.")
            return nil
        }
        return GuardianLine(
            child: .line(1), person: RosterPerson(number: "", name: name, gender: gender), relation: relation ?? "", contact: contact)
    }
}

extension Problem {
    /// The change of year is in a state that does not allow it.
    init(_ refused: YearRefused, _ visit: Visit) {
        self.init(.conflict, "The change of year does not allow this now", detail: visit.tr(refused.text))
    }
}
